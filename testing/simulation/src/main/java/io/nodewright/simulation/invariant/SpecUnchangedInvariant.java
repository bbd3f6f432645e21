package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Invariant `V-spec`: the operator never changes what users write: a NodeWright's spec, labels,
/// generation and annotations other than its own, or any part of a DeploymentPolicy.
final class SpecUnchangedInvariant implements Invariant {

  @Override
  public String id() {
    return "V-spec";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!CheckContext.byOperator(change)) {
      return;
    }
    if (change.kind() == Kind.DEPLOYMENT_POLICY) {
      findings.violated(id(), context.at(), change.who() + " writes policy " + change.name());
    }
    if (change.before() instanceof NodeWright before
        && change.after() instanceof NodeWright after) {
      findings.checked(id());
      boolean same =
          Objects.equals(before.getSpec(), after.getSpec())
              && Objects.equals(
                  before.getMetadata().getGeneration(), after.getMetadata().getGeneration())
              && NullDefaults.map(before.getMetadata().getLabels())
                  .equals(NullDefaults.map(after.getMetadata().getLabels()))
              && ofOthers(before).equals(ofOthers(after));
      if (!same) {
        findings.violated(
            id(),
            context.at(),
            "%s changes user-owned fields of %s".formatted(change.who(), change.name()));
      }
    }
  }

  private static Map<String, String> ofOthers(HasMetadata object) {
    Map<String, String> annotations =
        new HashMap<>(NullDefaults.map(object.getMetadata().getAnnotations()));
    annotations.remove(Keys.OPERATOR_VERSION);
    annotations.remove(Keys.STOPPED_COMPARTMENTS);
    annotations.remove(Keys.ROLLED_BACK);
    return annotations;
  }
}
