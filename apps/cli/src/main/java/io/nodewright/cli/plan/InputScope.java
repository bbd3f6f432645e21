package io.nodewright.cli.plan;

import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;

/// Which objects the input names, and which of them it changes.
record InputScope(List<Plan.Resource> resources) {

  boolean has(PlanInputKind kind, String name) {
    return resources.stream()
        .anyMatch(each -> each.kind().equals(kind.kind()) && each.name().equals(name));
  }

  /// Whether the input contains the NodeWright or its DeploymentPolicy.
  boolean concerns(NodeWrightView view) {
    return has(PlanInputKind.NODEWRIGHT, view.name())
        || has(PlanInputKind.DEPLOYMENT_POLICY, view.spec().deploymentPolicy());
  }

  InputScope changed() {
    return new InputScope(
        resources.stream().filter(each -> each.change() != Plan.Change.UNCHANGED).toList());
  }
}
