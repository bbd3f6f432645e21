package io.nodewright.engine.snapshot;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/// The annotation `disruption`: what the operator has added to a node that is down.
///
/// @param holders the NodeWrights that need the labels
/// @param since when the labels were set; [Instant#EPOCH] without holders
/// @param labels those of `whileDisrupted` that the node did not have
/// @param rebooting the NodeWright that added `karpenter.sh/do-not-repair`; empty if none did
public record DisruptionRecord(
    List<String> holders, Instant since, SortedMap<String, String> labels, String rebooting) {
  public static final DisruptionRecord NONE =
      new DisruptionRecord(List.of(), Instant.EPOCH, ByName.empty(), "");

  public DisruptionRecord {
    holders = holders.stream().sorted().distinct().toList();
    labels = ByName.copyOf(labels);
  }

  public boolean involves(String nodeWright) {
    return holders.contains(nodeWright) || rebooting.equals(nodeWright);
  }

  /// A copy with only what the NodeWrights that pass `test` need.
  public DisruptionRecord retain(Predicate<String> test) {
    List<String> left = holders.stream().filter(test).toList();
    return new DisruptionRecord(
        left,
        left.isEmpty() ? Instant.EPOCH : since,
        left.isEmpty() ? ByName.empty() : labels,
        test.test(rebooting) ? rebooting : "");
  }

  public DisruptionRecord withRebooting(String nodeWright) {
    return new DisruptionRecord(holders, since, labels, nodeWright);
  }
}
