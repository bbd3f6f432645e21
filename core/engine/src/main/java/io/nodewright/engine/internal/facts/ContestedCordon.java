package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.values.BackOff;
import io.nodewright.engine.snapshot.CordonRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// Paces the operator against something that keeps lifting its cordon.
public record ContestedCordon(CordonRecord record, Instant now) {
  private static final int IMMEDIATE_RESTORES = 3;
  private static final BackOff BACK_OFF =
      new BackOff(Duration.ofSeconds(10), Duration.ofMinutes(5));
  private static final Duration MIN_PROOF = Duration.ofMinutes(1);
  private static final Duration FORGOTTEN_AFTER = BACK_OFF.max().multipliedBy(2);

  public static ContestedCordon of(NodeContext node) {
    return new ContestedCordon(node.rollout().drain().cordon(), node.context().now());
  }

  /// How often the cordon has been put back lately.
  public int restores() {
    return now.isBefore(record.restored().plus(FORGOTTEN_AFTER)) ? record.restores() : 0;
  }

  /// When the cordon may be put back.
  public Instant retryAt() {
    int doublings = restores() - IMMEDIATE_RESTORES;
    if (doublings < 0) {
      return Instant.EPOCH;
    }
    return record.restored().plus(BACK_OFF.after(doublings));
  }

  /// Whether the cordon has yet to show that it lasts. Until then, evicted pods would come back.
  public boolean unproven() {
    return restores() > IMMEDIATE_RESTORES && now.isBefore(provenAt());
  }

  public Instant provenAt() {
    return Collections.max(List.of(retryAt(), record.restored().plus(MIN_PROOF)));
  }
}
