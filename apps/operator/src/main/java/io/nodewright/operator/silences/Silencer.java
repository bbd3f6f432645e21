package io.nodewright.operator.silences;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.SilenceRule.LabelMatcher;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.metrics.DeliveryMetrics.Outcome;
import io.nodewright.operator.settings.AlertmanagerSettings;
import io.nodewright.operator.silences.AlertmanagerClient.Silence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, renews and expires Alertmanager silences. Each is looked up before it is changed, so a
/// new leader adopts the previous leader's silences. Not thread-safe.
public final class Silencer {
  private static final Logger LOG = LoggerFactory.getLogger(Silencer.class);

  /// How long a silence lasts unless it is renewed. Long enough to span a leader failover, and
  /// short enough that silences end soon after the operator stops.
  private static final Duration LIFETIME = Duration.ofMinutes(5);

  private static final Duration RENEWAL = Duration.ofMinutes(1);
  private static final Duration RETRY = Duration.ofSeconds(15);

  /// How far a new silence's start is backdated, so that it takes effect at once even if
  /// Alertmanager's clock is behind.
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  /// How long one poll may keep starting updates. The rest wait for the next poll, so that they are
  /// not based on an outdated policy status.
  private static final Duration MAX_POLL = Duration.ofSeconds(2);

  private final AlertmanagerClient alertmanager;
  private final Function<String, Optional<Node>> readNode;
  private final InstantSource clock;
  private final DeliveryMetrics metrics;
  private final Map<NodeSilence, Instant> dueAt = new HashMap<>();
  private final Map<String, List<String>> addresses = new HashMap<>();

  /// The last logged error for each [NodeSilence#owner], so that a repeated error warns only once.
  private final Map<String, String> errors = new HashMap<>();

  /// @param readNode reads a Node from the API server, because the cache omits addresses
  public Silencer(
      AlertmanagerSettings settings,
      Function<String, Optional<Node>> readNode,
      InstantSource clock,
      DeliveryMetrics metrics) {
    this.alertmanager = new AlertmanagerClient(settings);
    this.readNode = readNode;
    this.clock = clock;
    this.metrics = metrics;
    if (settings.configured()) {
      metrics.addAlertmanager();
    }
  }

  /// Updates the silences that are due, the most overdue first. Sends no request while no node is
  /// under maintenance.
  public void poll(List<MaintenancePolicyView> policies, Map<String, NodeView> nodes) {
    Instant begun = clock.instant();
    Set<NodeSilence> wanted =
        policies.stream()
            .flatMap(policy -> NodeSilence.of(policy, nodes).stream())
            .collect(Collectors.toSet());
    dueAt.keySet().retainAll(wanted);
    addresses
        .keySet()
        .retainAll(wanted.stream().map(NodeSilence::node).collect(Collectors.toSet()));
    errors.keySet().retainAll(wanted.stream().map(NodeSilence::owner).collect(Collectors.toSet()));
    wanted.forEach(each -> dueAt.putIfAbsent(each, begun));
    List<NodeSilence> due =
        dueAt.entrySet().stream()
            .filter(each -> !each.getValue().isAfter(begun))
            .sorted(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .toList();
    for (NodeSilence each : due) {
      if (clock.instant().isBefore(begun.plus(MAX_POLL))) {
        attempt(each);
      }
    }
  }

  private void attempt(NodeSilence wanted) {
    Instant now = clock.instant();
    dueAt.put(wanted, now.plus(RETRY));
    try {
      update(wanted, now);
      dueAt.put(wanted, wanted.deadline().isAfter(now) ? now.plus(RENEWAL) : Instant.MAX);
      errors.remove(wanted.owner());
      metrics.countSilenceUpdate(Outcome.DELIVERED);
    } catch (IOException | KubernetesClientException e) {
      String error = String.valueOf(e.getMessage());
      (error.equals(errors.put(wanted.owner(), error)) ? LOG.atDebug() : LOG.atWarn())
          .addKeyValue("node", wanted.node())
          .addKeyValue("error", error)
          .log("failed to update an Alertmanager silence; retrying");
      metrics.countSilenceUpdate(Outcome.FAILED);
    }
  }

  private void update(NodeSilence wanted, Instant now) throws IOException {
    List<LabelMatcher> matchers =
        wanted.matchers(addresses.computeIfAbsent(wanted.node(), this::readAddresses));
    List<Silence> found = alertmanager.find(wanted.owner(), matchers);
    Instant start = found.isEmpty() ? now : found.getFirst().startsAt();
    Instant end =
        Collections.min(
            List.of(
                now.plus(LIFETIME),
                wanted.deadline(),
                wanted.mayCreate() ? Instant.MAX : start.plus(wanted.rule().maxDuration())));
    if (!end.isAfter(now)) {
      for (Silence each : found) {
        alertmanager.expire(each);
        log(wanted, "silence ended: the node has failed or is overdue");
      }
    } else if (!found.isEmpty()) {
      // Renew only the oldest match. Any duplicate, created while Alertmanager's replicas were out
      // of sync, expires by itself.
      alertmanager.save(
          new Silence(
              found.getFirst().id(), matchers, start, end, wanted.owner(), wanted.comment()));
    } else if (wanted.mayCreate()) {
      alertmanager.save(
          new Silence("", matchers, now.minus(CLOCK_SKEW), end, wanted.owner(), wanted.comment()));
      log(wanted, "silence created");
    }
  }

  private List<String> readAddresses(String node) {
    return readNode.apply(node).map(Node::getStatus).stream()
        .flatMap(status -> NullDefaults.list(status.getAddresses()).stream())
        .filter(each -> "InternalIP".equals(each.getType()))
        .map(NodeAddress::getAddress)
        // An empty address would match every alert that lacks the label.
        .filter(address -> !NullDefaults.text(address).isEmpty())
        .toList();
  }

  private static void log(NodeSilence silence, String message) {
    LOG.atInfo()
        .addKeyValue("node", silence.node())
        .addKeyValue("label", silence.label())
        .log(message);
  }
}
