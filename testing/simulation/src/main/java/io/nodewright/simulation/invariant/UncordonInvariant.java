package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.Map;

/// Invariant `V-uncordon`: the operator uncordons a node only for a NodeWright that has a cordon
/// annotation on it or has left its cordon to a quarantine, and only if no other NodeWright has
/// one.
final class UncordonInvariant implements Invariant {

  @Override
  public String id() {
    return "V-uncordon";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODE
        || !CheckContext.byOperator(change)
        || !(change.before() instanceof Node before)
        || !(change.after() instanceof Node after)
        || !cordoned(before)
        || cordoned(after)) {
      return;
    }
    findings.checked(id());
    String own = ClientNames.nodeWright(change.who()).map(Keys::cordon).orElse("");
    Map<String, String> annotations = NullDefaults.map(before.getMetadata().getAnnotations());
    if (!annotations.containsKey(own) && !annotations.containsKey(Keys.UNCORDON_AFTER_QUARANTINE)) {
      findings.violated(
          id(),
          context.at(),
          "%s uncordons %s, which it does not hold".formatted(change.who(), change.name()));
    }
    if (held(NullDefaults.map(after.getMetadata().getAnnotations()))) {
      findings.violated(
          id(),
          context.at(),
          "%s uncordons %s, which others hold".formatted(change.who(), change.name()));
    }
  }

  /// Whether these annotations show that the operator holds the node's cordon.
  static boolean held(Map<String, String> annotations) {
    return annotations.keySet().stream()
        .anyMatch(
            key ->
                key.startsWith(Keys.cordon(""))
                    || key.equals(Keys.RUNTIME_REQUIRED_CORDON)
                    || key.equals(Keys.UNCORDON_AFTER_QUARANTINE));
  }

  static boolean cordoned(Node node) {
    return node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }
}
