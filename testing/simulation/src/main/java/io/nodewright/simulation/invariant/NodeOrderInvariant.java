package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Invariant `node-order`: a node keeps its `SKYHOOK_NODE_ORDER` for a whole rollout, shares it
/// with no other node, and passes it to its Jobs. [NodeOrderZeroInvariant] checks which node gets
/// 0.
final class NodeOrderInvariant implements Invariant {

  /// One order number in one rollout of a package.
  private record OrderNumber(PackageInstallKey installation, NodeOrder order) {}

  /// The write that assigned an order number to a node.
  private record Assignment(String node, String process, Instant at) {}

  private final Map<OrderNumber, Assignment> holders = new HashMap<>();

  @Override
  public String id() {
    return "node-order";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof Job created) {
      context.createdJob(change).ifPresent(job -> checkJob(context, job.key(), created, findings));
    }
    Optional<String> nodeWright = ClientNames.nodeWright(change.who());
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
                OrderNumber place =
                    new OrderNumber(new PackageInstallKey(nodeWright.get(), name), order);
                Assignment holder =
                    new Assignment(change.name(), ClientNames.process(change.who()), context.at());
                checkAssignment(context, place, holder, old.get(name), findings);
              }
            });
  }

  private void checkAssignment(
      CheckContext context,
      OrderNumber place,
      Assignment holder,
      @Nullable NodeOrder old,
      Findings findings) {
    findings.checked(id());
    if (old != null
        && old.assigned()
        && old.rollout() == place.order().rollout()
        && old.version().equals(place.order().version())) {
      findings.violated(
          id(), context.at(), "%s gets %s, though it had %s".formatted(holder.node(), place, old));
    }
    Assignment other = holders.put(place, holder);
    // Two nodes may not share a number, unless a new leader had not seen the earlier assignment.
    if (other != null
        && !other.node().equals(holder.node())
        && place.order().equals(stored(context, other.node(), place.installation()))
        && (other.process().equals(holder.process()) || !context.mayBeUnknown(other.at()))) {
      findings.violated(
          id(),
          context.at(),
          "%s gets %s, which %s has".formatted(holder.node(), place, other.node()));
    }
  }

  private void checkJob(CheckContext context, JobKey key, Job job, Findings findings) {
    if (key.stage().isUninstall()
        || key.stage().isInterrupt()
        || !context.knewLatest("Node", key.node())
        || !context.state().nodes().containsKey(key.node())) {
      return;
    }
    findings.checked(id());
    NodeOrder order =
        stored(context, key.node(), new PackageInstallKey(key.nodeWright(), key.ref().name()));
    if (order == null || order.number() != NodeOrderZeroInvariant.order(job)) {
      findings.violated(
          id(),
          context.at(),
          "%s gets order %d, but its node records %s"
              .formatted(key, NodeOrderZeroInvariant.order(job), order));
    }
  }

  private static @Nullable NodeOrder stored(
      CheckContext context, String name, PackageInstallKey of) {
    Node node = context.state().nodes().get(name);
    return node == null
        ? null
        : ClusterState.rollout(node, of.nodeWright()).orders().get(of.packageName());
  }
}
