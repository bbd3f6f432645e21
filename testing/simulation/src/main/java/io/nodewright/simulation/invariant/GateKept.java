package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.nodewright.api.Keys;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.user.Gates;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// V-taint: the runtime-required taint is removed only when every enabled `runtimeRequired`
/// NodeWright that selects the node is complete there, and is neither paused nor being deleted. It
/// is added, with the auto-taint annotation, only to a new node or to a rebooted one whose packages
/// are reapplied. A new node gets the taint before any other annotation of the operator.
final class GateKept implements Invariant {

  private final boolean reapplyOnReboot;
  private final Map<String, Instant> rebooted = new HashMap<>();

  GateKept(boolean reapplyOnReboot) {
    this.reapplyOnReboot = reapplyOnReboot;
  }

  @Override
  public String id() {
    return "V-taint";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODE || !(change.after() instanceof Node after)) {
      return;
    }
    if (!ClusterState.bootId(change.before()).equals(ClusterState.bootId(after))) {
      rebooted.put(change.name(), change.at());
    }
    if (!Moment.byOperator(change) || !(change.before() instanceof Node before)) {
      return;
    }
    List<Taint> old = gates(before);
    List<Taint> now = gates(after);
    if (!now.containsAll(old)) {
      findings.checked(id());
      keptBy(moment, before)
          .ifPresent(
              why ->
                  findings.violated(
                      id(),
                      moment.at(),
                      "%s opens the gate of %s, though %s"
                          .formatted(change.who(), change.name(), why)));
    }
    if (!old.containsAll(now)) {
      findings.checked(id());
      comesWrongly(moment, before, after)
          .ifPresent(
              why ->
                  findings.violated(
                      id(),
                      moment.at(),
                      "%s gates %s, though %s".formatted(change.who(), change.name(), why)));
    } else if (ClusterState.untouched(before) && !ClusterState.untouched(after)) {
      findings.checked(id());
      if (moment.known(Fact.heldOut(change.name()))) {
        findings.violated(
            id(),
            moment.at(),
            "%s writes on %s, which is new and not gated".formatted(change.who(), change.name()));
      }
    }
  }

  /// Why the taint should have stayed, given what the decision must have seen; empty if it could be
  /// removed.
  private Optional<String> keptBy(Moment moment, Node node) {
    String name = node.getMetadata().getName();
    if (!moment.knewLatest("Node", name)) {
      return Optional.empty();
    }
    boolean unsure = moment.mayBeUnknown(moment.state().nodeWrightWent());
    // A taint that the operator added is removed with the last NodeWright that needs it.
    boolean ours =
        NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(Keys.OWN_TAINT);
    boolean asked = false;
    for (NodeWrightView each : moment.state().nodeWrights().values()) {
      if (!moment.knewLatest("NodeWright", each.name())) {
        unsure = true;
        continue;
      }
      if (!each.spec().runtimeRequired()
          || each.disabled()
          || (ours && each.deleting() && !moment.known(Fact.holdsBack(each.name(), name)))
          || !moment.state().selects(each, node)) {
        continue;
      }
      asked = true;
      Optional<String> why = keeps(moment, each, node);
      if (why.isPresent()) {
        return why;
      }
    }
    return asked || unsure || ours ? Optional.empty() : Optional.of("nobody asks for that");
  }

  private Optional<String> keeps(Moment moment, NodeWrightView by, Node node) {
    String name = node.getMetadata().getName();
    if (moment.known(Fact.incomplete(by.name(), name))) {
      return Optional.of(by.name() + " is not complete there");
    }
    if (moment.known(Fact.paused(by.name()))) {
      return Optional.of(by.name() + " is paused");
    }
    if (by.deleting()) {
      return Optional.of(by.name() + " is being deleted");
    }
    return rebootOpen(moment, by, node) && !mayBeUnseen(moment, name)
        ? Optional.of(by.name() + " has not yet handled its reboot")
        : Optional.empty();
  }

  private Optional<String> comesWrongly(Moment moment, Node before, Node after) {
    if (!gates(after).contains(Gates.CONFIGURED)) {
      return Optional.of("the taint is not the one that is configured");
    }
    if (!NullDefaults.map(after.getMetadata().getAnnotations())
        .containsKey(Keys.autoTaint(Gates.CONFIGURED.getKey()))) {
      return Optional.of("there is no mark of that");
    }
    boolean unsure =
        moment.mayBeUnknown(moment.state().nodeWrightWent())
            || moment.state().nodeWrights().keySet().stream()
                .anyMatch(name -> !moment.knewLatest("NodeWright", name));
    boolean isNew = ClusterState.untouched(before);
    boolean asked =
        moment.state().nodeWrights().values().stream()
            .anyMatch(
                each ->
                    ClusterState.gatesNew(each)
                        && moment.state().selects(each, before)
                        && (isNew || rebootOpen(moment, each, before)));
    return asked || unsure || !moment.knewLatest("Node", before.getMetadata().getName())
        ? Optional.empty()
        : Optional.of("it is not new, and nobody works on it anew");
  }

  /// Whether the node has rebooted under `REAPPLY_ON_REBOOT` since the NodeWright last handled it.
  private boolean rebootOpen(Moment moment, NodeWrightView by, Node node) {
    return reapplyOnReboot && ClusterState.rebootUnhandled(by, node);
  }

  private boolean mayBeUnseen(Moment moment, String node) {
    return moment.mayBeUnknown(rebooted.getOrDefault(node, Instant.MIN));
  }

  /// Whether the node has the runtime-required taint.
  static boolean gated(Node node) {
    return !gates(node).isEmpty();
  }

  private static List<Taint> gates(Node node) {
    return NullDefaults.list(node.getSpec() == null ? null : node.getSpec().getTaints()).stream()
        .filter(Gates::gates)
        .toList();
  }
}
