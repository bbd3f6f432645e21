package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.admission.NodeWrightRules;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.RecordedPackages;
import io.nodewright.api.admission.Review;
import io.nodewright.api.admission.Surroundings;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.simulation.server.Admission;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Kind;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The operator's admission webhook: applies the production [NodeWrightRules], using the package
/// state recorded on the nodes.
public final class AdmissionRules implements Admission {

  private @Nullable ApiServer server;

  /// Sets the API server from which nodes are read. Until then, no node counts as having any
  /// package.
  public void connect(ApiServer of) {
    server = of;
  }

  @Override
  public void check(Kind<?> kind, @Nullable HasMetadata before, @Nullable HasMetadata after) {
    Review review = review(before, after);
    if (review.refused()) {
      throw new ApiFailure(403, "Forbidden", review.refusal());
    }
  }

  private Review review(@Nullable HasMetadata before, @Nullable HasMetadata after) {
    if (!(after instanceof NodeWright updated)) {
      return Review.ACCEPTED;
    }
    if (!(before instanceof NodeWright stored)) {
      return NodeWrightRules.onCreate(updated, around(RecordedPackages.NONE));
    }
    // The rules accept an unchanged spec anyway, so skip reading the nodes.
    return Objects.equals(stored.getSpec(), updated.getSpec())
        ? Review.ACCEPTED
        : NodeWrightRules.onUpdate(
            stored, updated, around(recorded(stored.getMetadata().getName())));
  }

  /// Tells the webhook's rules that every DeploymentPolicy exists. Scenarios can then refer to a
  /// missing policy, and test that the rollout waits for it.
  private static Surroundings around(RecordedPackages recorded) {
    return new Surroundings(recorded, _ -> PolicyPresence.PRESENT);
  }

  private RecordedPackages recorded(String nodeWright) {
    SortedMap<String, NodeState> states = new TreeMap<>();
    if (server != null) {
      for (Node node : server.list(Kind.NODE)) {
        String text =
            NullDefaults.map(node.getMetadata().getAnnotations()).get(Keys.nodeState(nodeWright));
        if (text != null) {
          states.put(node.getMetadata().getName(), NodeStates.read(text));
        }
      }
    }
    return RecordedPackages.onNodes(states);
  }
}
