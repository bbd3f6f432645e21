package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.simulation.node.Host.Installation;
import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// node-order: a node keeps its `SKYHOOK_NODE_ORDER` for a whole rollout, no other node has the
/// same, and its Jobs get that number. [FirstNode] checks which node gets 0.
final class OrdersStay implements Invariant {

  /// One order number in one rollout of a package.
  private record Place(Installation installation, NodeOrder order) {}

  /// The write that assigned an order number to a node.
  private record Holder(String node, String process, Instant at) {}

  private final Map<Place, Holder> holders = new HashMap<>();

  @Override
  public String id() {
    return "node-order";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (change.after() instanceof Job created) {
      moment.createdJob(change).ifPresent(job -> checkJob(moment, job.key(), created, findings));
    }
    Optional<String> nodeWright = Writer.nodeWright(change.who());
    if (nodeWright.isEmpty()
        || !(change.before() instanceof Node before)
        || !(change.after() instanceof Node after)) {
      return;
    }
    SortedMap<String, NodeOrder> old = ClusterState.rollout(before, nodeWright.get()).orders();
    ClusterState.rollout(after, nodeWright.get())
        .orders()
        .forEach(
            (name, order) -> {
              if (!order.equals(old.get(name))) {
                Place place = new Place(new Installation(nodeWright.get(), name), order);
                Holder holder =
                    new Holder(change.name(), Writer.process(change.who()), moment.at());
                checkAssignment(moment, place, holder, old.get(name), findings);
              }
            });
  }

  private void checkAssignment(
      Moment moment, Place place, Holder holder, @Nullable NodeOrder old, Findings findings) {
    findings.checked(id());
    if (old != null
        && old.assigned()
        && old.rollout() == place.order().rollout()
        && old.version().equals(place.order().version())) {
      findings.violated(
          id(), moment.at(), "%s gets %s, though it had %s".formatted(holder.node(), place, old));
    }
    Holder other = holders.put(place, holder);
    // A new leader's cache may lack the last writes of the leader before it.
    if (other != null
        && !other.node().equals(holder.node())
        && place.order().equals(stored(moment, other.node(), place.installation()))
        && (other.process().equals(holder.process()) || !moment.mayBeUnknown(other.at()))) {
      findings.violated(
          id(),
          moment.at(),
          "%s gets %s, which %s has".formatted(holder.node(), place, other.node()));
    }
  }

  private void checkJob(Moment moment, JobKey key, Job job, Findings findings) {
    if (key.stage().isUninstall()
        || key.stage().isInterrupt()
        || !moment.knewLatest("Node", key.node())
        || !moment.state().nodes().containsKey(key.node())) {
      return;
    }
    findings.checked(id());
    NodeOrder order =
        stored(moment, key.node(), new Installation(key.nodeWright(), key.ref().name()));
    if (order == null || order.number() != FirstNode.order(job)) {
      findings.violated(
          id(),
          moment.at(),
          "%s gets order %d, but its node records %s".formatted(key, FirstNode.order(job), order));
    }
  }

  private static @Nullable NodeOrder stored(Moment moment, String name, Installation of) {
    Node node = moment.state().nodes().get(name);
    return node == null
        ? null
        : ClusterState.rollout(node, of.nodeWright()).orders().get(of.packageName());
  }
}
