package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Measures how far `status.completeNodes` lagged behind the nodes' actual completion.
final class StatusStaleness {

  private static final long PAGE_SIZE = 500;

  private final Map<Integer, Instant> shownUntil = new HashMap<>();

  void shown(int completeNodes, Instant until) {
    shownUntil.put(completeNodes, until);
  }

  /// The longest time, in seconds, that the status left a completed node uncounted.
  ///
  /// @param completions when each node completed, in ascending order
  double worst(List<Instant> completions) {
    return shownUntil.entrySet().stream()
        .filter(count -> count.getKey() < completions.size())
        .mapToDouble(
            count ->
                Duration.between(completions.get(count.getKey()), count.getValue()).toMillis()
                    / 1e3)
        .reduce(0, Math::max);
  }

  /// Reads the completion times from the Nodes' conditions. These are slightly early, which
  /// overstates staleness: the operator reads the clock before the write, and rounds down.
  static List<Instant> completions(KubernetesClient client, String nodeWright) {
    List<Instant> times = new ArrayList<>();
    ListOptions options = new ListOptionsBuilder().withLimit(PAGE_SIZE).build();
    do {
      var page = client.nodes().list(options);
      page.getItems().stream()
          .flatMap(node -> node.getStatus().getConditions().stream())
          .filter(
              each ->
                  each.getType().equals(Keys.notReady(nodeWright))
                      && each.getStatus().equals("False"))
          .forEach(each -> times.add(Instant.parse(each.getLastTransitionTime())));
      options.setContinue(page.getMetadata().getContinue());
    } while (!NullDefaults.text(options.getContinue()).isEmpty());
    return times.stream().sorted().toList();
  }
}
