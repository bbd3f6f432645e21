package io.nodewright.cli.migrate;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.Tolerations;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Finds resources that this operator would handle differently from the Skyhook operator.
final class BehaviorChanges {

  private final List<ReviewedResource> subjects = new ArrayList<>();
  private final SortedMap<String, SortedSet<String>> nodesByFinding = new TreeMap<>();
  private final List<String> findings = new ArrayList<>();

  private record ReviewedResource(String title, NodeWrightView view) {}

  /// Records the behavior changes for a Skyhook. `target` is its NodeWright, or a `MissingNode`.
  void skyhook(JsonNode skyhook, JsonNode target) {
    String name = Conversion.name(skyhook);
    String title = "Skyhook " + name;
    Stream.concat(
            Conversion.ignoredTags(skyhook).stream(),
            Conversion.ignoredTags(lastApplied(skyhook)).stream())
        .distinct()
        .forEach(each -> findings.add(title + ": " + each));
    if (skyhook.at("/spec/autoTaintNewNodes").booleanValue(false)) {
      findings.add(
          "%s: new nodes get the taint key %s, not %s; update the tolerations that name it, or set the chart's runtimeRequiredTaint"
              .formatted(title, Keys.GROUP, Keys.LEGACY_GROUP));
    }
    if (skyhook.at("/spec/nodeSelectors").toString().contains(LegacyKeys.of(Keys.status("")))) {
      findings.add(
          "%s: it selects by a %s label, which is no longer updated and is removed with the rollback window; select by %s"
              .formatted(title, LegacyKeys.of(Keys.status("*")), Keys.status("*")));
    }
    if (target.isMissingNode()) {
      review(title, Conversion.target(LegacyKind.SKYHOOK, skyhook));
    } else if (Conversion.differ(skyhook, target)) {
      findings.add(
          title + ": its spec differs from that of its NodeWright, which is the one that runs");
    }
  }

  void nodeWright(JsonNode nodeWright) {
    String name = Conversion.name(nodeWright);
    review("NodeWright " + name, nodeWright);
  }

  /// Records the behavior changes for a node. Pass in all Skyhooks and NodeWrights first.
  void node(Node node) {
    String name = node.getMetadata().getName();
    Map<String, String> labels = NullDefaults.map(node.getMetadata().getLabels());
    Map<String, String> annotations = NullDefaults.map(node.getMetadata().getAnnotations());
    for (ReviewedResource each : subjects) {
      NodeWrightSpec spec = each.view().spec();
      if (spec.nodeSelector().matches(labels)
          && !annotations.containsKey(Keys.managed(each.view().name()))) {
        String key = Keys.nodeState(each.view().name());
        String state =
            annotations.getOrDefault(key, annotations.getOrDefault(LegacyKeys.of(key), "{}"));
        Stream.concat(
                abandonedVersions(spec, NodeStates.read(state)), scheduling(spec, node, labels))
            .forEach(
                finding ->
                    nodesByFinding
                        .computeIfAbsent(each.title() + ": " + finding, _ -> new TreeSet<>())
                        .add(name));
      }
    }
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(findings);
    nodesByFinding.forEach(
        (finding, nodes) -> all.add("%s (nodes: %s)".formatted(finding, Texts.some(nodes))));
    return all;
  }

  private void review(String title, JsonNode object) {
    try {
      NodeWrightView view =
          NodeWrightViews.of(JsonMapper.shared().treeToValue(object, NodeWright.class));
      subjects.add(new ReviewedResource(title, view));
      if (view.spec().budget().equals(new Budget.Count(0))) {
        findings.add(
            title
                + ": interruptionBudget.count: 0 admits no node here; set it to 1 to change one node at a time");
      }
    } catch (JacksonException e) {
      findings.add(title + ": not reviewed, because its spec is invalid");
    }
  }

  private static Stream<String> abandonedVersions(NodeWrightSpec spec, NodeState state) {
    SortedMap<PackageRef, PackageRecord> entries = NodeState.entriesOf(state);
    return entries.values().stream()
        .filter(PackageRecord::installing)
        .flatMap(
            entry ->
                Stream.ofNullable(spec.packages().get(entry.ref().name()))
                    .filter(
                        wanted ->
                            !wanted.ref().equals(entry.ref()) && entries.containsKey(wanted.ref()))
                    .map(
                        wanted ->
                            "package %s has an abandoned install of %s; %s is not run again, so use \"package rerun\" if that install changed the host"
                                .formatted(
                                    wanted.name(), entry.ref().version(), wanted.ref().version())));
  }

  private static Stream<String> scheduling(
      NodeWrightSpec spec, Node node, Map<String, String> labels) {
    if (!labels.getOrDefault("kubernetes.io/os", "linux").equals("linux")) {
      return Stream.of("nodes that do not run Linux are skipped");
    }
    return Stream.ofNullable(node.getSpec())
        .flatMap(each -> NullDefaults.list(each.getTaints()).stream())
        .map(Tolerations::read)
        .filter(
            taint ->
                taint.effect().equals("PreferNoSchedule")
                    && spec.additionalTolerations().stream()
                        .noneMatch(each -> each.tolerates(taint)))
        .map(
            taint ->
                "taint %s does not keep packages off a node here; use \"node ignore\" for that"
                    .formatted(taint.shown()));
  }

  private static JsonNode lastApplied(JsonNode object) {
    try {
      return JsonMapper.shared()
          .readTree(Conversion.annotation(object, ManifestConverter.LAST_APPLIED));
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }
}
