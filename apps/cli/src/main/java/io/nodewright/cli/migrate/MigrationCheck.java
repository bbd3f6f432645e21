package io.nodewright.cli.migrate;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodList;
import io.nodewright.api.Keys;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.LegacyPods;
import io.nodewright.api.legacy.LegacyRules;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Reads the state of a migration. Works before the upgrade too, when only the legacy API is
/// served.
public final class MigrationCheck {

  private final ApiClient api;
  private final List<MigrationReport.Row> rows = new ArrayList<>();
  private final Set<String> blockers = new LinkedHashSet<>();
  private final Map<String, Integer> legacyNodes = new HashMap<>();
  private final Map<String, Integer> adoptedNodes = new HashMap<>();
  private final Map<String, String> mirrorFailuresByUid = new HashMap<>();

  private MigrationCheck(ApiClient api) {
    this.api = api;
  }

  public static MigrationReport of(ApiClient api) {
    return new MigrationCheck(api).report();
  }

  private MigrationReport report() {
    SortedMap<String, JsonNode> skyhooks = list(LegacyKind.SKYHOOK.path());
    SortedMap<String, JsonNode> policies = list(LegacyKind.POLICY.path());
    SortedMap<String, JsonNode> nodeWrights = list(LegacyKind.SKYHOOK.targetPath());
    BehaviorChanges changes = new BehaviorChanges();
    skyhooks.forEach(
        (name, each) ->
            changes.skyhook(each, nodeWrights.getOrDefault(name, MissingNode.getInstance())));
    nodeWrights.values().forEach(changes::nodeWright);
    api.items(
        "/api/v1/nodes",
        NodeList.class,
        node -> {
          count(node);
          changes.node(node);
        });
    api.items(
        "/api/v1/namespaces/default/events?fieldSelector=reason%3DMirrorFailed",
        event ->
            mirrorFailuresByUid.put(
                event.at("/involvedObject/uid").stringValue(""),
                event.path("message").stringValue("")));
    MigrationHold.ofSkyhooks(
            skyhooks.values().stream()
                .collect(Collectors.toMap(Conversion::name, MigrationCheck::status)))
        .ifPresent(hold -> blockers.add(hold.message()));
    check(LegacyKind.SKYHOOK, skyhooks, nodeWrights, policies.keySet());
    nodeWrights.forEach(
        (name, nodeWright) -> {
          checkHold(nodeWright);
          if (!skyhooks.containsKey(name) && legacyNodes.containsKey(name)) {
            addRow(LegacyKind.SKYHOOK, name, MigrationReport.DELETED, nodeWright);
          }
        });
    check(LegacyKind.POLICY, policies, list(LegacyKind.POLICY.targetPath()), policies.keySet());
    return new MigrationReport(
        List.copyOf(rows),
        List.copyOf(blockers),
        Stream.concat(changes.warnings().stream(), unfinishedPods().stream()).toList());
  }

  private void check(
      LegacyKind kind,
      Map<String, JsonNode> sources,
      Map<String, JsonNode> targets,
      Set<String> policies) {
    LegacyRules rules =
        new LegacyRules(
            kind,
            targets::containsKey,
            policy -> policies.contains(policy) ? PolicyPresence.PRESENT : PolicyPresence.MISSING);
    sources.forEach(
        (name, source) -> {
          addRow(kind, name, status(source), targets.getOrDefault(name, MissingNode.getInstance()));
          if (!targets.containsKey(name) && !Conversion.terminating(source)) {
            problems(rules, source)
                .forEach(each -> blockers.add("%s %s: %s".formatted(kind.kind(), name, each)));
          }
        });
  }

  /// Why a legacy object cannot be converted. If it passes validation, returns its `MirrorFailed`
  /// event, if any: only that event shows that an admission policy denied the converted object.
  private List<String> problems(LegacyRules rules, JsonNode source) {
    List<String> problems = rules.problems(source);
    String event = mirrorFailuresByUid.get(source.at("/metadata/uid").stringValue(""));
    return problems.isEmpty() && event != null ? List.of(event) : problems;
  }

  private void checkHold(JsonNode nodeWright) {
    for (JsonNode condition : nodeWright.at("/status/conditions")) {
      String message = condition.path("message").stringValue("");
      if (condition.path("type").stringValue("").equals(MigrationHold.CONDITION)
          && !blockers.contains(message)) {
        blockers.add("NodeWright %s: %s".formatted(Conversion.name(nodeWright), message));
      }
    }
  }

  private void addRow(LegacyKind kind, String name, String status, JsonNode target) {
    boolean hasNodes = kind == LegacyKind.SKYHOOK;
    rows.add(
        new MigrationReport.Row(
            kind.kind(),
            name,
            status,
            phase(target),
            hasNodes ? legacyNodes.getOrDefault(name, 0) : 0,
            hasNodes ? adoptedNodes.getOrDefault(name, 0) : 0,
            Conversion.annotation(target, Keys.LEGACY_MIGRATED_AT)));
  }

  private static String phase(JsonNode target) {
    if (target.isMissingNode()) {
      return MigrationReport.NOT_MIRRORED;
    }
    if (Conversion.annotation(target, Keys.LEGACY_MIGRATED_AT).isEmpty()) {
      return MigrationReport.MIRRORED;
    }
    return Conversion.annotation(target, Keys.LEGACY_PRUNED_AT).isEmpty() ? "Adopted" : "Pruned";
  }

  private static String status(JsonNode source) {
    return Conversion.terminating(source)
        ? "terminating"
        : source.at("/status/status").stringValue("");
  }

  private void count(Node node) {
    String prefix = LegacyKeys.of(Keys.nodeState(""));
    Map<String, String> annotations = NullDefaults.map(node.getMetadata().getAnnotations());
    for (String key : annotations.keySet()) {
      if (key.startsWith(prefix)) {
        String name = key.substring(prefix.length());
        legacyNodes.merge(name, 1, Integer::sum);
        adoptedNodes.merge(
            name, annotations.containsKey(Keys.nodeState(name)) ? 1 : 0, Integer::sum);
      }
    }
  }

  private List<String> unfinishedPods() {
    List<String> warnings = new ArrayList<>();
    api.items(
        "/api/v1/pods?labelSelector=" + ApiClient.encoded(Keys.LEGACY_NAME),
        PodList.class,
        pod -> {
          if (LegacyPods.unfinished(pod)) {
            ObjectMeta meta = pod.getMetadata();
            warnings.add(
                "no stage starts on node %s until pod %s/%s finishes or is deleted"
                    .formatted(pod.getSpec().getNodeName(), meta.getNamespace(), meta.getName()));
          }
        });
    return warnings;
  }

  /// The objects at an API path, keyed by name; none if their CRD is not installed.
  private SortedMap<String, JsonNode> list(String path) {
    SortedMap<String, JsonNode> objects = new TreeMap<>();
    try {
      api.items(path, each -> objects.put(Conversion.name(each), each));
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        throw e;
      }
    }
    return objects;
  }
}
