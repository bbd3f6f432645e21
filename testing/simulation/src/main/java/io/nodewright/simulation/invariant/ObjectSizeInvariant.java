package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;

/// Invariant `V-size`: the operator's writes stay well below the API server's limits, with at most
/// 128 KiB of annotations on a Node and 16 KiB in a condition's message.
final class ObjectSizeInvariant implements Invariant {

  private static final int ANNOTATIONS = 128 << 10;
  private static final int MAX_MESSAGE_LENGTH = 1 << 14;

  @Override
  public String id() {
    return "V-size";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!CheckContext.byOperator(change)) {
      return;
    }
    if (change.kind() == Kind.NODE && change.after() instanceof Node node) {
      findings.checked(id());
      int size =
          NullDefaults.map(node.getMetadata().getAnnotations()).entrySet().stream()
              .mapToInt(each -> each.getKey().length() + each.getValue().length())
              .sum();
      if (size > ANNOTATIONS) {
        findings.violated(
            id(), context.at(), "%s has %d bytes of annotations".formatted(change.name(), size));
      }
    } else if (change.kind() == Kind.NODEWRIGHT
        && change.after() instanceof NodeWright nodeWright
        && nodeWright.getStatus() != null) {
      findings.checked(id());
      int longest =
          NullDefaults.list(nodeWright.getStatus().conditions()).stream()
              .mapToInt(each -> NullDefaults.text(each.getMessage()).length())
              .max()
              .orElse(0);
      if (longest > MAX_MESSAGE_LENGTH) {
        findings.violated(
            id(),
            context.at(),
            "a condition of %s has %d characters".formatted(change.name(), longest));
      }
    }
  }
}
