package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.JsonPatch;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.node.PatchOperation;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.value.Times;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;

/// The nodes of a forecast. The patches that the operator would send are applied to them.
final class NodeModel {
  private final NodeViews reader = new NodeViews();
  private final Map<String, Node> objects = new HashMap<>();
  private final SnapshotCachingMap<NodeView> views = new SnapshotCachingMap<>();
  private final SnapshotCachingMap<NodeView> visible = new SnapshotCachingMap<>();
  private final Set<String> cordoned = new HashSet<>();
  private @Nullable Set<String> cordonedCopy;

  void add(Node node) {
    // Drop fields to save memory: images are most of a Node's size, and managedFields matter only
    // on a cordoned node.
    node.getStatus().setImages(List.of());
    // Volumes are assumed to detach with their pods.
    node.getStatus().setVolumesAttached(List.of());
    node.getStatus().setVolumesInUse(List.of());
    if (!NullDefaults.flag(node.getSpec().getUnschedulable(), false)) {
      node.getMetadata().setManagedFields(List.of());
    }
    objects.put(node.getMetadata().getName(), node);
    refresh(node);
  }

  SortedMap<String, NodeView> all() {
    return views.all();
  }

  /// The nodes that the engine is shown; see [NodeSample].
  SortedMap<String, NodeView> visible() {
    return visible.all();
  }

  void hide(String name) {
    visible.remove(name);
  }

  void show(String name) {
    visible.put(name, get(name));
  }

  NodeView get(String name) {
    return views.find(name).orElseThrow();
  }

  SortedMap<String, NodeView> selectedBy(NodeWrightView nodeWright) {
    SortedMap<String, NodeView> selected = new TreeMap<>(all());
    selected
        .values()
        .removeIf(
            node -> !node.linux() || !nodeWright.spec().nodeSelector().matches(node.labels()));
    return selected;
  }

  /// The nodes that are cordoned for a rollout.
  Set<String> cordoned() {
    if (cordonedCopy == null) {
      cordonedCopy = Collections.unmodifiableSet(new HashSet<>(cordoned));
    }
    return cordonedCopy;
  }

  void patch(String name, JsonPatch patch) {
    Node node = object(name);
    patch.operations().forEach(operation -> apply(node, operation));
    refresh(node);
  }

  void putRollout(String name, String nodeWright, RolloutRecord rollout) {
    Node node = object(name);
    node.getMetadata()
        .getAnnotations()
        .put(Keys.rollout(nodeWright), RolloutAnnotation.write(rollout));
    refresh(node);
  }

  void setConditions(Action.SetNodeConditions action) {
    Node node = object(action.seen().name());
    String notReady = Keys.notReady(action.nodeWright());
    String erroring = Keys.erroring(action.nodeWright());
    List<NodeCondition> conditions = node.getStatus().getConditions();
    conditions.removeIf(each -> notReady.equals(each.getType()) || erroring.equals(each.getType()));
    NodeView.NodeConditions wanted = action.wanted();
    if (wanted.present()) {
      conditions.add(condition(notReady, wanted.notReady(), wanted.notReadySince()));
      conditions.add(condition(erroring, wanted.erroring(), wanted.erroringSince()));
    }
    refresh(node);
  }

  void reboot(String name) {
    Node node = objects.get(name); // a Job can outlive its node
    if (node != null && !get(name).bootId().isEmpty()) {
      node.getStatus().getNodeInfo().setBootID(get(name).bootId() + "+");
      refresh(node);
    }
  }

  Node object(String name) {
    return Objects.requireNonNull(objects.get(name));
  }

  private void refresh(Node node) {
    NodeView view = reader.of(node);
    views.put(view.name(), view);
    visible.put(view.name(), view);
    int before = cordoned.size();
    if (view.records().values().stream().anyMatch(NodeRecord::cordons)) {
      cordoned.add(view.name());
    } else {
      cordoned.remove(view.name());
    }
    if (cordoned.size() != before) {
      cordonedCopy = null;
    }
  }

  private static NodeCondition condition(String type, boolean holds, Instant since) {
    return new NodeConditionBuilder()
        .withType(type)
        .withStatus(holds ? "True" : "False")
        .withLastTransitionTime(Times.text(since))
        .build();
  }

  private static void apply(Node node, PatchOperation operation) {
    switch (operation) {
      case PatchOperation.Add(String path, String text) -> map(node, path).put(key(path), text);
      case PatchOperation.Replace(String path, String text) -> map(node, path).put(key(path), text);
      case PatchOperation.SwitchOn _ -> node.getSpec().setUnschedulable(true);
      case PatchOperation.AddTaint(var _, var taint, var _) ->
          node.getSpec()
              .getTaints()
              .add(
                  new TaintBuilder()
                      .withKey(taint.key())
                      .withValue(taint.value())
                      .withEffect(taint.effect())
                      .build());
      case PatchOperation.Remove(String path) when path.equals("/spec/unschedulable") ->
          node.getSpec().setUnschedulable(false);
      case PatchOperation.Remove(String path) when path.startsWith("/spec/taints/") ->
          node.getSpec().getTaints().remove(Integer.parseInt(key(path)));
      case PatchOperation.Remove(String path) -> map(node, path).remove(key(path));
      // Nothing to do: the model has no concurrent writers for `test` operations to detect, and its
      // label and annotation maps always exist.
      case PatchOperation.Test _,
          PatchOperation.TestOn _,
          PatchOperation.TestAbsent _,
          PatchOperation.AddMap _ -> {}
    }
  }

  private static Map<String, String> map(Node node, String path) {
    return switch (path.substring(0, path.lastIndexOf('/'))) {
      case "/metadata/labels" -> node.getMetadata().getLabels();
      case "/metadata/annotations" -> node.getMetadata().getAnnotations();
      default -> throw new IllegalStateException("unexpected node patch: " + path);
    };
  }

  private static String key(String path) {
    return JsonPointer.compile(path).last().getMatchingProperty();
  }
}
