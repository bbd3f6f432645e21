package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.server.Change;
import java.util.Optional;
import java.util.function.Function;

/// Invariant `V-ready`: `Ready` becomes True, or `observedGeneration` catches up with the
/// generation, only when every selected host has the spec's package versions and config on disk.
final class ReadyConditionInvariant implements Invariant {
  private final Function<String, Optional<Host>> hosts;

  ReadyConditionInvariant(Function<String, Optional<Host>> hosts) {
    this.hosts = hosts;
  }

  @Override
  public String id() {
    return "V-ready";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!CheckContext.byOperator(change)
        || !(change.before() instanceof NodeWright before)
        || !(change.after() instanceof NodeWright after)) {
      return;
    }
    ClusterState state = context.state();
    NodeWrightView old = state.views().nodeWright(before);
    NodeWrightView view = state.views().nodeWright(after);
    if (!((ready(view) && !ready(old)) || (observed(view) && !observed(old)))) {
      return;
    }
    for (Node node : state.nodes().values()) {
      if (state.selects(view, node) && context.knewLatest("Node", node.getMetadata().getName())) {
        hosts
            .apply(node.getMetadata().getName())
            .ifPresent(host -> check(context, view, node, host, findings));
      }
    }
  }

  private void check(
      CheckContext context, NodeWrightView view, Node node, Host host, Findings findings) {
    findings.checked(id());
    for (PackageSpec spec : view.spec().packages().values()) {
      if (!done(context.state(), view, spec, node, host)) {
        findings.violated(
            id(),
            context.at(),
            "%s claims generation %d, which wants %s with %s, but %s has %s"
                .formatted(
                    view.name(),
                    view.generation(),
                    spec.ref(),
                    spec.configMap(),
                    node.getMetadata().getName(),
                    host.installed(new Host.PackageInstallKey(view.name(), spec.name()))));
      }
    }
  }

  /// For an uninstall, this checks only the record. Invariant `V-running` checks the host's files.
  static boolean done(
      ClusterState state, NodeWrightView view, PackageSpec spec, Node node, Host host) {
    Host.InstalledFiles found =
        host.installed(new Host.PackageInstallKey(view.name(), spec.name()));
    return ClusterState.uninstallRequested(view, spec)
        ? !ClusterState.recorded(spec, state.entries(node, view.name()))
        : found.version().equals(spec.ref().version())
            && found.configured().equals(spec.ref().version())
            && (found.config().equals(spec.configMap()) || configUnknown(state, view, spec, node));
  }

  /// Whether the operator cannot know the host's config, because a user wrote the record.
  static boolean configUnknown(
      ClusterState state, NodeWrightView view, PackageSpec spec, Node node) {
    return state.userWritten(view.name(), spec.ref(), node.getMetadata().getName());
  }

  static boolean ready(NodeWrightView view) {
    return view.status().conditions().stream()
        .anyMatch(
            each ->
                each.type().equals("Ready")
                    && each.holds()
                    && each.observedGeneration() == view.generation());
  }

  private static boolean observed(NodeWrightView view) {
    return view.status().observedGeneration() == view.generation();
  }
}
