package io.nodewright.controller.cache;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.names.ByName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Caches MaintenancePolicies. Their CRD and RBAC rules may be missing if only the operator's image
/// was upgraded, so the watch starts only after a list succeeds. Listing repeats periodically,
/// because a running watch does not notice a revoked permission. If listing is forbidden while a
/// policy is known to exist, the operator disrupts no node.
public final class MaintenancePolicyCache {
  private static final Logger LOG = LoggerFactory.getLogger(MaintenancePolicyCache.class);
  private static final Query<MaintenancePolicy> ALL = Query.all(MaintenancePolicy.class);
  private static final Duration RETRY = Duration.ofSeconds(15);
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  private final KubeApi api;
  private final Scheduler scheduler;
  private final LiveReadQueue liveReads;
  private final LongSupplier term;
  private final Runnable changed;
  private final TrimmedCache<MaintenancePolicy, MaintenancePolicyView> cache;
  private final AtomicLong listedInTerm = new AtomicLong(-1);
  private final AtomicBoolean watching = new AtomicBoolean();
  private final PolicyMarkerStore markers;

  /// Placeholders for the known policies while listing them is forbidden. If there are any,
  /// [#views] returns them instead of the cached views.
  private volatile SortedMap<String, MaintenancePolicyView> unreadable = ByName.empty();

  /// @param term supplies the current leadership term
  /// @param changed called after any change, including our own writes
  public MaintenancePolicyCache(
      KubeApi api, Scheduler scheduler, String namespace, LongSupplier term, Runnable changed) {
    markers = new PolicyMarkerStore(api, namespace);
    this.api = api;
    this.scheduler = scheduler;
    this.term = term;
    this.changed = changed;
    liveReads = new LiveReadQueue(scheduler, () -> {});
    cache = new TrimmedCache<>(new PolicyMapper(), new ChangeListener());
  }

  /// Lists the policies on becoming the leader, because the cached statuses may still show
  /// maintenance slots that the previous leader freed.
  public void startedLeading() {
    long current = term.getAsLong();
    liveReads.submit(() -> list(current));
  }

  /// Has the cache corrected if its watch loses an event.
  public void verifyWith(CacheVerifier verifier) {
    verifier.add(MaintenancePolicy.class, cache);
  }

  /// Whether a list got a response (even 403 or 404) since this replica last became the leader.
  public boolean synced() {
    return listedInTerm.get() == term.getAsLong();
  }

  public SortedMap<String, MaintenancePolicyView> views() {
    SortedMap<String, MaintenancePolicyView> held = unreadable;
    return held.isEmpty() ? cache.views() : held;
  }

  /// Stores a view's status by compare-and-swap, and caches the response.
  public void writeStatus(MaintenancePolicyView policy) {
    markers.mark(policy);
    String patch = MaintenancePolicies.statusPatch(policy);
    cache.write(() -> api.patch(ref(policy).status(), PatchType.JSON, patch));
  }

  /// Reads a policy from the API server in the background.
  public void refresh(MaintenancePolicyView policy) {
    liveReads.submit(() -> cache.refresh(api, ref(policy), policy.uid()));
  }

  private static Ref<MaintenancePolicy> ref(MaintenancePolicyView policy) {
    return new Ref<>(MaintenancePolicy.class, "", policy.name(), "");
  }

  private void list(long inTerm) {
    if (inTerm != term.getAsLong()) {
      return;
    }
    SortedMap<String, MaintenancePolicyView> before = unreadable;
    try {
      // After the first sync the watch updates the cache, and a list only checks the permission.
      boolean watched = synced() && watching.get() && before.isEmpty();
      if (!watched || !cache.views().isEmpty()) {
        listAndWatch(!watched);
      }
      unreadable = ByName.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() != FORBIDDEN && e.getCode() != NOT_FOUND) {
        throw e;
      }
      unreadable =
          e.getCode() == FORBIDDEN ? known(RequestFailure.of(e).message()) : ByName.empty();
      if (!synced() || !unreadable.keySet().equals(before.keySet())) {
        warn(e);
      }
    }
    scheduler.after(RETRY, () -> liveReads.submit(() -> list(inTerm)));
    if (listedInTerm.getAndAccumulate(inTerm, Math::max) < inTerm || !unreadable.equals(before)) {
      changed.run();
    }
  }

  private void listAndWatch(boolean store) {
    List<MaintenancePolicy> listed;
    try (var responses = cache.expectResponses()) {
      listed = api.list(ALL);
      if (store) {
        listed.forEach(responses::store);
      }
    }
    if (watching.compareAndSet(false, true)) {
      api.watch(ALL, cache, cache::listed);
    }
    if (!synced() && !listed.isEmpty()) {
      markers.read();
    }
    cache.views().values().forEach(markers::mark);
  }

  private SortedMap<String, MaintenancePolicyView> known(String error) {
    SortedSet<String> names = markers.read();
    cache.views().values().stream()
        .filter(each -> !markers.wasMarked(each))
        .forEach(each -> names.add(each.name()));
    SortedMap<String, MaintenancePolicyView> views = new TreeMap<>();
    names.forEach(name -> views.put(name, MaintenancePolicyView.unreadable(name, error)));
    return views.equals(unreadable) ? unreadable : ByName.copyOf(views);
  }

  private void warn(KubernetesClientException e) {
    LOG.atWarn()
        .addKeyValue("error", RequestFailure.of(e).message())
        .log(
            unreadable.isEmpty()
                ? "MaintenancePolicies cannot be listed and are not enforced; run helm upgrade to install their CRD and RBAC rules"
                : "MaintenancePolicies can no longer be listed, so no node is disrupted; run helm upgrade to restore the RBAC rules");
  }

  private final class ChangeListener implements TrimmedCache.Listener<MaintenancePolicyView> {
    @Override
    public void changed(ViewChange<MaintenancePolicyView> change, Origin origin) {
      changed.run();
    }

    @Override
    public void missing(MaintenancePolicyView view) {
      refresh(view);
    }
  }

  static final class PolicyMapper implements ViewMapper<MaintenancePolicy, MaintenancePolicyView> {
    @Override
    public MaintenancePolicy empty() {
      return new MaintenancePolicy();
    }

    @Override
    public Optional<MaintenancePolicyView> view(MaintenancePolicy policy) {
      return Optional.of(MaintenancePolicies.view(policy));
    }

    @Override
    public Difference difference(MaintenancePolicyView before, MaintenancePolicyView now) {
      return before.resourceVersion().equals(now.resourceVersion())
          ? Difference.NONE
          : Difference.CONTENT;
    }

    /// An incomplete list must not lift a policy's limits, so a live read has to confirm the
    /// deletion.
    @Override
    public boolean mayVanish(MaintenancePolicyView view) {
      return false;
    }
  }
}
