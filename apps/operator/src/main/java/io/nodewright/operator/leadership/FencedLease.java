package io.nodewright.operator.leadership;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.Lock;
import io.nodewright.controller.port.WriteFence;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A leader election lock that opens the [WriteFence] on each successful renewal. To tolerate clock
/// skew, another holder's lease is timed from when this replica first saw its renewal, not from
/// `renewTime`.
final class FencedLease implements Lock {

  private final Lock lease;
  private final WriteFence fence;
  private final LongSupplier nanoTime;
  private final BooleanSupplier healthy;
  private final Runnable onOpened;
  private final Consumer<KubernetesClient> release;
  private @Nullable LeaderElectionRecord lastSeen;
  private ZonedDateTime lastSeenAt = ZonedDateTime.now(ZoneOffset.UTC);

  /// @param release clears the lease's `holderIdentity`, which fabric8's own patch fails to do
  FencedLease(
      Lock lease,
      WriteFence fence,
      LongSupplier nanoTime,
      BooleanSupplier healthy,
      Runnable onOpened,
      Consumer<KubernetesClient> release) {
    this.lease = lease;
    this.release = release;
    this.fence = fence;
    this.nanoTime = nanoTime;
    this.healthy = healthy;
    this.onOpened = onOpened;
  }

  @Override
  public @Nullable LeaderElectionRecord get(KubernetesClient client) {
    LeaderElectionRecord stored = lease.get(client);
    if (stored == null) {
      return null;
    }
    if (!stored.equals(lastSeen)) {
      lastSeen = stored;
      lastSeenAt = ZonedDateTime.now(ZoneOffset.UTC);
    }
    return stored.toBuilder().renewTime(lastSeenAt).build();
  }

  @Override
  public void create(KubernetesClient client, LeaderElectionRecord wanted) {
    requireHealthy();
    long askedAt = nanoTime.getAsLong();
    lease.create(client, wanted);
    stored(wanted, askedAt);
  }

  @Override
  public void update(KubernetesClient client, LeaderElectionRecord wanted) {
    if (!Objects.equals(wanted.getHolderIdentity(), identity())) {
      fence.close(); // stop writes before releasing the lease: the next leader may start at once
      release.accept(client);
      return;
    }
    requireHealthy();
    long askedAt = nanoTime.getAsLong();
    lease.update(client, wanted);
    stored(wanted, askedAt);
  }

  @Override
  public String identity() {
    return lease.identity();
  }

  @Override
  public String describe() {
    return lease.describe();
  }

  private void requireHealthy() {
    if (!healthy.getAsBoolean()) {
      throw new KubernetesClientException("not claiming the lease: this replica is unhealthy");
    }
  }

  private void stored(LeaderElectionRecord record, long askedAt) {
    boolean ours = Objects.equals(record.getHolderIdentity(), identity());
    if (ours && fence.renewed(askedAt)) {
      onOpened.run();
    }
  }
}
