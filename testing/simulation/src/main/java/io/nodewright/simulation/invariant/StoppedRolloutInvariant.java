package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Condition;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.BatchStatus;
import io.nodewright.api.v1alpha1.CompartmentStatus;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicyOptions;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Invariant `V-stop`: a compartment stops only at its policy's failure threshold, and then no node
/// joins a batch in it. It stays stopped until a rollback begins, or until a user resets it or
/// changes the policy. With `resetBatchStateOnCompletion`, a new package version or a completed
/// rollout also ends the stop. The `RolloutStopped` condition names each stopped compartment and
/// the command to resume it.
final class StoppedRolloutInvariant implements Invariant {

  private static final String CONDITION = "RolloutStopped";

  private final Map<String, SpecAtStop> stops = new HashMap<>();

  @Override
  public String id() {
    return "V-stop";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.NODEWRIGHT
        || !(change.before() instanceof NodeWright before)
        || !(change.after() instanceof NodeWright after)
        || before.getStatus() == null
        || after.getStatus() == null
        || before.getStatus().equals(after.getStatus())) {
      return;
    }
    SortedSet<String> old = stopped(before.getStatus());
    SortedSet<String> now = stopped(after.getStatus());
    if (CheckContext.byOperator(change) && !(old.isEmpty() && now.isEmpty())) {
      findings.checked(id());
      check(context, before, after, old, now, findings);
    }
    String uid = after.getMetadata().getUid();
    stops.keySet().removeIf(key -> key.startsWith(uid) && !now.contains(compartment(key)));
    for (String compartment : now) {
      stops.putIfAbsent(
          uid + " " + compartment,
          new SpecAtStop(
              PackageVersions.inEffect(context, after),
              NullDefaults.text(after.getSpec().deploymentPolicy())));
    }
  }

  private void check(
      CheckContext context,
      NodeWright before,
      NodeWright after,
      SortedSet<String> old,
      SortedSet<String> now,
      Findings findings) {
    String name = after.getMetadata().getName();
    ExpectedCompartments compartments = new ExpectedCompartments(context.state(), after, before);
    // Deleting the NodeWright overrides a stop, so its compartments may then resume.
    boolean deleted = after.getMetadata().getDeletionTimestamp() != null;
    boolean sure =
        !compartments.unknown()
            && context.knewLatest(
                "DeploymentPolicy", NullDefaults.text(after.getSpec().deploymentPolicy()));
    for (String each : old) {
      if (!now.contains(each)
          && sure
          && !deleted
          && !rollbackBegins(context, before, after)
          && !mayResume(context, compartments, each, after)) {
        findings.violated(
            id(), context.at(), "%s resumes compartment %s without a reset".formatted(name, each));
      }
      if (now.contains(each)) {
        SortedSet<String> admitted = admitted(each, before, after);
        if (!admitted.isEmpty() && !deleted) {
          findings.violated(
              id(),
              context.at(),
              "%s admits %s in compartment %s, which is stopped".formatted(name, admitted, each));
        }
      }
    }
    for (String each : now) {
      if (!old.contains(each) && sure) {
        BatchStatus batch = batch(after.getStatus(), each);
        int threshold = compartments.failureThreshold(each);
        int failures =
            batch == null || batch.consecutiveFailures() == null ? 0 : batch.consecutiveFailures();
        if (threshold == 0 || failures < threshold) {
          findings.violated(
              id(),
              context.at(),
              "%s stops compartment %s after %d failed batches, threshold %d"
                  .formatted(name, each, failures, threshold));
        }
      }
    }
    checkCondition(
        context,
        name,
        Objects.requireNonNull(after.getStatus()),
        deleted ? new TreeSet<>() : now,
        findings);
  }

  private void checkCondition(
      CheckContext context,
      String name,
      NodeWrightStatus status,
      SortedSet<String> stopped,
      Findings findings) {
    List<String> messages =
        NullDefaults.list(status.conditions()).stream()
            .filter(
                each ->
                    CONDITION.equals(each.getType())
                        && "True".equals(each.getStatus())
                        && "FailureThreshold".equals(each.getReason()))
            .map(Condition::getMessage)
            .toList();
    boolean right =
        stopped.isEmpty()
            ? messages.isEmpty()
            : messages.size() == 1
                && messages.getFirst().contains("deployment-policy reset " + name)
                && stopped.stream()
                    .allMatch(
                        each -> messages.getFirst().contains("compartment " + each + " stopped"));
    if (!right) {
      findings.violated(
          id(),
          context.at(),
          "%s is stopped in %s but reports %s".formatted(name, stopped, messages));
    }
  }

  private static boolean rollbackBegins(CheckContext context, NodeWright before, NodeWright after) {
    NodeWrightView old = context.state().views().nodeWright(before);
    NodeWrightView now = context.state().views().nodeWright(after);
    return now.rollback().active()
        && !now.status().rollout().revisionId().equals(old.status().rollout().revisionId());
  }

  private boolean mayResume(
      CheckContext context,
      ExpectedCompartments compartments,
      String compartment,
      NodeWright after) {
    SpecAtStop stop = stops.get(after.getMetadata().getUid() + " " + compartment);
    if (stop == null
        || !stop.policy.equals(NullDefaults.text(after.getSpec().deploymentPolicy()))
        || !compartments.names().contains(compartment)
        || compartments.withoutStrategy(compartment)) {
      return true;
    }
    // After a rollback or a lost node, a NodeWright reads erroring even when all its nodes are
    // done.
    NodeWrightView view = context.state().views().nodeWright(after);
    boolean over =
        "complete".equals(Objects.requireNonNull(after.getStatus()).status())
            || ((view.rollback().automatic() || view.spec().rollout().mayHalt())
                && context.state().selected(view).stream()
                    .allMatch(
                        node ->
                            context
                                .state()
                                .complete(
                                    Objects.requireNonNull(
                                        context.state().nodeWrights().get(view.name())),
                                    node)));
    return resets(context, after)
        && (over || stop.versions.changedIn(PackageVersions.inEffect(context, after)));
  }

  private static boolean resets(CheckContext context, NodeWright of) {
    DeploymentPolicyOptions options = of.getSpec().deploymentPolicyOptions();
    if (options != null && options.resetBatchStateOnCompletion() != null) {
      return options.resetBatchStateOnCompletion();
    }
    String policy = NullDefaults.text(of.getSpec().deploymentPolicy());
    return policy.isEmpty()
        || context
            .state()
            .server()
            .get(Kind.DEPLOYMENT_POLICY, policy)
            .map(DeploymentPolicy::getSpec)
            .map(spec -> NullDefaults.flag(spec.resetBatchStateOnCompletion(), true))
            .orElse(true);
  }

  /// The nodes that joined the compartment's current batch.
  private static SortedSet<String> admitted(
      String compartment, NodeWright before, NodeWright after) {
    SortedSet<String> members = new TreeSet<>(currentMembers(after.getStatus(), compartment));
    members.removeAll(currentMembers(before.getStatus(), compartment));
    return members;
  }

  private static List<String> currentMembers(
      @Nullable NodeWrightStatus status, String compartment) {
    BatchStatus batch = batch(status, compartment);
    return batch == null ? List.of() : NullDefaults.list(batch.currentBatchNodes());
  }

  private static SortedSet<String> stopped(@Nullable NodeWrightStatus status) {
    SortedSet<String> stopped = new TreeSet<>();
    if (status != null) {
      for (String each : NullDefaults.map(status.compartmentStatuses()).keySet()) {
        BatchStatus batch = batch(status, each);
        if (batch != null && NullDefaults.flag(batch.shouldStop(), false)) {
          stopped.add(each);
        }
      }
    }
    return stopped;
  }

  private static @Nullable BatchStatus batch(
      @Nullable NodeWrightStatus status, String compartment) {
    CompartmentStatus found =
        status == null ? null : NullDefaults.map(status.compartmentStatuses()).get(compartment);
    return found == null ? null : found.batchState();
  }

  private static String compartment(String key) {
    return key.substring(key.indexOf(' ') + 1);
  }

  /// The package versions and the policy name at the time when a compartment stopped.
  private record SpecAtStop(PackageVersions versions, String policy) {}
}
