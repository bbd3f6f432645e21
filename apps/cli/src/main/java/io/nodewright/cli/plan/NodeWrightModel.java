package io.nodewright.cli.plan;

import io.nodewright.cli.cluster.NodeWrights;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.util.SortedMap;
import java.util.function.Consumer;

/// The NodeWrights of a forecast.
final class NodeWrightModel {
  private final Store<NodeWrightView> views = new Store<>();

  void add(NodeWrightView view) {
    views.put(view.name(), view);
  }

  SortedMap<String, NodeWrightView> all() {
    return views.all();
  }

  /// Takes the spec and the pause and disable switches, and returns whether they changed. The
  /// status stays as it was read with the nodes.
  boolean apply(NodeWrightView wanted) {
    NodeWrightView before = views.find(wanted.name()).orElse(wanted);
    Draft draft = new Draft(before);
    draft.desired = wanted;
    return views.put(wanted.name(), draft.build());
  }

  void delete(String name) {
    NodeWrightView view = views.find(name).orElseThrow(() -> NodeWrights.missing(name));
    if (view.finalizer()) {
      edit(view, draft -> draft.deleting = true);
    } else {
      remove(view);
    }
  }

  void remove(NodeWrightView view) {
    views.remove(view.name());
  }

  void addFinalizer(NodeWrightView view) {
    edit(view, draft -> draft.finalizer = true);
  }

  void stampVersion(NodeWrightView view, String version) {
    edit(view, draft -> draft.version = version);
  }

  void recordStops(NodeWrightView view, SortedMap<String, Integer> stopped) {
    edit(view, draft -> draft.stopped = stopped);
  }

  void writeStatus(NodeWrightView view, PublishedStatus status) {
    edit(view, draft -> draft.status = status);
  }

  private void edit(NodeWrightView view, Consumer<Draft> change) {
    Draft draft = new Draft(views.find(view.name()).orElseThrow());
    change.accept(draft);
    add(draft.build());
  }

  private static final class Draft {
    private final NodeWrightView before;
    private NodeWrightView desired;
    private boolean deleting;
    private boolean finalizer;
    private String version;
    private PublishedStatus status;
    private SortedMap<String, Integer> stopped;

    Draft(NodeWrightView view) {
      before = view;
      desired = view;
      deleting = view.deleting();
      finalizer = view.finalizer();
      version = view.operatorVersion();
      status = view.status();
      stopped = view.stoppedCompartments();
    }

    NodeWrightView build() {
      boolean sameGeneration =
          desired.spec().equals(before.spec()) && deleting == before.deleting();
      return new NodeWrightView(
          before.name(),
          before.uid().isEmpty() ? "planned" : before.uid(),
          before.resourceVersion(),
          Math.max(1, before.generation()) + (sameGeneration ? 0 : 1),
          before.created(),
          desired.paused(),
          desired.disabled(),
          deleting,
          finalizer,
          version,
          desired.spec(),
          desired.specProblems(),
          status,
          stopped,
          before.deletingDependents());
    }
  }
}
