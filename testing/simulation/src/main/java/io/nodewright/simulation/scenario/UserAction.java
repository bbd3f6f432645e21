package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import java.time.Duration;

/// What users, tools, machines and processes do to a cluster. An action on a missing object has no
/// effect.
public sealed interface UserAction {

  // People edit NodeWrights. What admission refuses, they leave.

  /// Sets a package's version, and that of who depends on it.
  record ChangeVersion(String nodeWright, String name, String version) implements UserAction {}

  /// Sets a config key. An empty text removes it, with any `configInterrupts` entry that would
  /// match no key afterwards.
  record ChangeConfig(String nodeWright, String name, String key, String text)
      implements UserAction {}

  /// Sets a config key, and in the same edit its entry in `configInterrupts`.
  record AddConfigKey(String nodeWright, String name, String key, String text, String interrupt)
      implements UserAction {}

  /// Undoes the last edit of a package's config.
  record RevertConfig(String nodeWright, String name) implements UserAction {}

  /// Sets a variable of a package's environment.
  record ChangeEnv(String nodeWright, String name, String value) implements UserAction {}

  /// Sets a package's image.
  record ChangeImage(String nodeWright, String name, String image) implements UserAction {}

  /// Sets a package's agent image.
  record ChangeAgentImage(String nodeWright, String name, String image) implements UserAction {}

  /// Takes a package out of the spec, and the edges to it.
  record RemovePackage(String nodeWright, String name) implements UserAction {}

  /// Puts a package back as it was at the beginning.
  record AddPackage(String nodeWright, String name) implements UserAction {}

  /// Asks for a package's uninstall, or takes that back.
  record AskUninstall(String nodeWright, String name, boolean apply) implements UserAction {}

  /// Deletes a NodeWright.
  record DeleteNodeWright(String nodeWright) implements UserAction {}

  /// Creates a NodeWright that is gone anew, as it was at the beginning.
  record CreateNodeWright(String nodeWright) implements UserAction {}

  /// Sets or clears the pause.
  record Pause(String nodeWright, boolean on) implements UserAction {}

  /// Sets or clears the annotation `disable`.
  record Disable(String nodeWright, boolean on) implements UserAction {}

  /// Deletes a policy.
  record DeletePolicy(String policy) implements UserAction {}

  /// Creates a policy that is gone anew.
  record CreatePolicy(String policy) implements UserAction {}

  /// Gives a policy another spec.
  record SetPolicy(String policy, DeploymentPolicySpec spec) implements UserAction {}

  /// Names another policy, or none and a flat budget.
  ///
  /// @param policy empty for none
  /// @param budget without a policy: so many nodes at once; 0 for all
  record FollowPolicy(String nodeWright, String policy, int budget) implements UserAction {}

  /// Sets a NodeWright's place among the others, and how it holds them back.
  record SetOrder(String nodeWright, int priority, String sequencing) implements UserAction {}

  /// Sets what a NodeWright has to do with the runtime-required taint.
  record SetGate(String nodeWright, boolean required, boolean autoTaint, boolean cordonAfter)
      implements UserAction {}

  /// Edits all MaintenancePolicies so that no window is open, or restores their windows.
  record CloseWindows(boolean on) implements UserAction {}

  /// Erases a NodeWright's status.
  record WipeStatus(String nodeWright) implements UserAction {}

  /// Erases a MaintenancePolicy's status.
  record WipePolicyStatus(String policy) implements UserAction {}

  // Commands of the kubectl plugin.

  /// `package rerun`; an empty stage starts the package over.
  record Rerun(String nodeWright, String name, String stage, String node) implements UserAction {}

  /// `reset`, on one node when it is named, else everywhere and with the batches.
  record Reset(String nodeWright, String node) implements UserAction {}

  /// `reset --package`.
  record ResetPackage(String nodeWright, String name) implements UserAction {}

  /// `deployment-policy reset`.
  record ResetBatches(String nodeWright) implements UserAction {}

  // Nodes.

  /// Adds a machine like the others.
  record AddNode(String node) implements UserAction {}

  /// Adds a machine of which the kubelet registers with the runtime-required taint.
  ///
  /// @param legacy whether the taint is that of older operators
  record AddGatedNode(String node, String zone, boolean legacy) implements UserAction {}

  /// Puts the runtime-required taint on a node by hand.
  record Gate(String node) implements UserAction {}

  /// Takes a machine away for good.
  record RemoveNode(String node) implements UserAction {}

  /// Takes a machine away and puts a new one under its name after a while.
  record RecreateNode(String node, Duration after) implements UserAction {}

  /// Sets a label; an empty value takes it away.
  record Relabel(String node, String key, String value) implements UserAction {}

  /// Sets or clears a taint that nobody tolerates.
  record Taint(String node, boolean on) implements UserAction {}

  /// Sets or clears `unschedulable`.
  record Cordon(String node, boolean on) implements UserAction {}

  /// Sets or clears the ignore label.
  record Ignore(String node, boolean on) implements UserAction {}

  /// Makes a node fail the health check of MaintenancePolicies, or pass it again.
  record FailHealthCheck(String node, boolean on) implements UserAction {}

  /// An autoscaler taints a node that it is about to remove, and does not cordon it.
  record TaintForRemoval(String node) implements UserAction {
    /// The taint's key.
    public static final String KEY = "karpenter.sh/disrupted";
  }

  /// A machine reboots.
  record Reboot(String node, Duration down) implements UserAction {}

  /// A machine loses its power.
  record PowerOff(String node) implements UserAction {}

  /// A machine gets its power back.
  record PowerOn(String node) implements UserAction {}

  /// A kubelet restarts under its containers.
  record RestartKubelet(String node, Duration down) implements UserAction {}

  /// A person makes a record unreadable.
  record SpoilRecord(String node, String nodeWright, String text) implements UserAction {}

  /// A person puts back what was there before it was spoilt.
  record RepairRecord(String node, String nodeWright) implements UserAction {}

  // Objects of ours, by hand.

  /// Deletes a NodeWright's youngest Job of a node.
  record DeleteJob(String node, String nodeWright) implements UserAction {}

  /// Suspends its unfinished Jobs of a node.
  record SuspendJob(String node, String nodeWright) implements UserAction {}

  /// Takes the processed marker off its Jobs of a node.
  record RemoveMarker(String node, String nodeWright) implements UserAction {}

  /// Deletes the youngest Pod of its Jobs on a node.
  record DeletePod(String node, String nodeWright) implements UserAction {}

  /// Evicts that Pod.
  record EvictPod(String node, String nodeWright) implements UserAction {}

  /// Deletes a package's ConfigMap.
  record DeleteConfigMap(String nodeWright, String name) implements UserAction {}

  /// Edits a package's ConfigMap.
  record EditConfigMap(String nodeWright, String name) implements UserAction {}

  /// Creates a Job of somebody else under the name of one of ours.
  record TakeJobName(String nodeWright, String name, String stage, String node)
      implements UserAction {}

  /// Deletes what takes our names.
  record GiveNamesBack() implements UserAction {}

  // Processes of the operator.

  /// It is killed, and starts again after a while.
  record KillOperator(Duration down) implements UserAction {}

  /// A second one leads while the first one's fence is late.
  ///
  /// @param warmUp how long the second one has watched before
  /// @param overlap how long both write
  /// @param standstill how long the first one stands still meanwhile
  record TakeOver(Duration warmUp, Duration overlap, Duration standstill) implements UserAction {}

  /// Its clock goes off; zero sets it right.
  record ShiftClock(Duration by) implements UserAction {}

  /// All its watches break at once.
  record BreakWatches(Duration until, boolean emptyFirst) implements UserAction {}
}
