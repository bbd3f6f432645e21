package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// V-order: no stage starts on a node while an earlier NodeWright is paused there, or is neither
/// complete nor disabled. With `sequencing: all`, the earlier one must be complete on all its
/// nodes. A NodeWright that is being deleted blocks others only where it has something to
/// uninstall, since it never completes elsewhere.
final class Order implements Invariant {

  @Override
  public String id() {
    return "V-order";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    for (EntryChange entry : EntryChange.of(moment.state(), change)) {
      if (entry.starts() && !entry.sentBack()) {
        begins(moment, entry.nodeWright(), entry.node(), entry, findings);
      }
    }
    if (change.before() == null
        && Moment.byOperator(change)
        && change.after() instanceof Job created) {
      interrupt(moment, created, findings);
    }
  }

  /// An uninstall's interrupt starts with its Job. The record before that only marks the end of the
  /// uninstall.
  private void interrupt(Moment moment, Job created, Findings findings) {
    moment
        .state()
        .views()
        .job(created)
        .map(JobFacts::key)
        .filter(key -> key.stage() == Stage.UNINSTALL_INTERRUPT)
        .ifPresent(
            key -> {
              Node node = moment.state().nodes().get(key.node());
              if (node != null) {
                begins(moment, key.nodeWright(), node, key, findings);
              }
            });
  }

  private void begins(Moment moment, String nodeWright, Node node, Object what, Findings findings) {
    NodeWrightView subject = moment.state().nodeWrights().get(nodeWright);
    if (subject == null) {
      return;
    }
    findings.checked(id());
    moment.state().nodeWrights().values().stream()
        .filter(other -> earlier(other, subject))
        .flatMap(other -> holds(moment, other, subject, node).stream())
        .forEach(why -> findings.violated(id(), moment.at(), what + " begins, though " + why));
  }

  /// Whether the decision may have seen `subject` as blocked on the node by an earlier NodeWright,
  /// including one that has just finished, changed or been deleted.
  static boolean maybeClosed(Moment moment, NodeWrightView subject, Node node) {
    ClusterState state = moment.state();
    return moment.mayBeUnknown(state.nodeWrightWent())
        || state.nodeWrights().values().stream()
            .filter(other -> earlier(other, subject))
            .anyMatch(other -> mayHold(moment, other, subject, node));
  }

  private static boolean mayHold(
      Moment moment, NodeWrightView other, NodeWrightView subject, Node node) {
    if (!moment.knewLatest("NodeWright", other.name())) {
      return true;
    }
    if (other.paused()) {
      return moment.state().selects(other, node);
    }
    return !other.disabled()
        && held(moment, other, subject, node)
            .anyMatch(
                name ->
                    moment.possible(Fact.holdsBack(other.name(), name))
                        || ClusterState.rebootUnhandled(
                            other, Objects.requireNonNull(moment.state().nodes().get(name))));
  }

  static boolean earlier(NodeWrightView other, NodeWrightView subject) {
    int byPriority = Integer.compare(other.spec().priority(), subject.spec().priority());
    return byPriority != 0 ? byPriority < 0 : other.name().compareTo(subject.name()) < 0;
  }

  private static Optional<String> holds(
      Moment moment, NodeWrightView other, NodeWrightView subject, Node node) {
    ClusterState state = moment.state();
    boolean selects = state.selects(other, node);
    if (!moment.knewLatest("NodeWright", other.name())
        || !moment.knewLatest("NodeWright", subject.name())) {
      return Optional.empty();
    }
    if (moment.known(Fact.paused(other.name()))) {
      return selects ? Optional.of(other.name() + " is paused") : Optional.empty();
    }
    if (other.disabled()) {
      return Optional.empty();
    }
    // A deferred config edit waits for other nodes, as a `sequencing: all` barrier does.
    boolean passesEdits = passesBarriers(moment, subject, node) && !other.deleting();
    return waitsFor(moment, other, subject, node)
        .filter(name -> moment.known(Fact.holdsBack(other.name(), name)))
        .filter(name -> !passesEdits || moment.known(Fact.incomplete(other.name(), name)))
        .findFirst()
        .map(name -> other.name() + " is not complete on " + name);
  }

  /// The nodes on which the decision must have required `other` to be complete.
  static Stream<String> waitsFor(
      Moment moment, NodeWrightView other, NodeWrightView subject, Node node) {
    boolean passes = passesBarriers(moment, subject, node);
    return held(moment, other, subject, node)
        .filter(name -> !passes || name.equals(node.getMetadata().getName()))
        .filter(name -> moment.knewLatest("Node", name));
  }

  /// Under a MaintenancePolicy, work that has started on a node does not wait for other nodes,
  /// because they may need its slot.
  static boolean passesBarriers(Moment moment, NodeWrightView subject, Node node) {
    return !moment.state().server().list(Kind.MAINTENANCE_POLICY).isEmpty()
        && moment.state().begun().on(subject.name(), node);
  }

  /// The nodes on which `other` must be complete before `subject` may start on this node.
  private static Stream<String> held(
      Moment moment, NodeWrightView other, NodeWrightView subject, Node node) {
    boolean barrier =
        other.spec().sequencing() == Sequencing.ALL
            && other.spec().priority() < subject.spec().priority();
    return moment.state().selected(other).stream()
        .map(each -> each.getMetadata().getName())
        .filter(name -> barrier || name.equals(node.getMetadata().getName()));
  }
}
