package io.nodewright.cli.sequence;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.cli.sequence.TestPackageSpec.UninstallMode;
import io.nodewright.cli.sequence.UserAction.CloseWindow;
import io.nodewright.cli.sequence.UserAction.Command;
import io.nodewright.cli.sequence.UserAction.Downgrade;
import io.nodewright.cli.sequence.UserAction.Edit;
import io.nodewright.cli.sequence.UserAction.OpenWindow;
import io.nodewright.cli.sequence.UserAction.Rerun;
import io.nodewright.cli.sequence.UserAction.RerunConfig;
import io.nodewright.cli.sequence.UserAction.Reset;
import io.nodewright.cli.sequence.UserAction.ResetNode;
import io.nodewright.cli.sequence.UserAction.ResetPackage;
import io.nodewright.cli.sequence.UserAction.WipeNodeWrightStatus;
import io.nodewright.cli.sequence.UserAction.WipePolicyStatus;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Performs the actions of one sequence, and remembers what the API server has accepted.
final class UserActionPerformer {
  private final Sandbox sandbox;
  private final PluginRunner plugin;
  private final Manifests manifests;
  private final String name;
  private final List<SandboxNode> hosts;
  private TestPackageSpec spec;
  private long generation;
  private boolean windowOpen = true;

  UserActionPerformer(
      Sandbox sandbox, PluginRunner plugin, Sequence sequence, List<SandboxNode> hosts) {
    this.sandbox = sandbox;
    this.plugin = plugin;
    this.manifests = new Manifests(sequence);
    this.name = sequence.name();
    this.hosts = hosts;
    this.spec = sequence.initial();
  }

  void createResources() {
    sandbox.apply(manifests.openPolicy());
    Await.until(
        "the operator has seen the policy",
        Duration.ofMinutes(2),
        () ->
            sandbox.client().resources(MaintenancePolicy.class).withName(name).require().getStatus()
                != null);
    apply(spec);
  }

  /// Returns the error message if the webhook or the plugin rejects the action by design.
  Optional<String> perform(UserAction action) {
    switch (action) {
      case Edit edit -> {
        return edit(edit);
      }
      case Command command -> {
        return run(command);
      }
      case CloseWindow _ -> {
        sandbox.apply(manifests.closedPolicy());
        windowOpen = false;
      }
      case OpenWindow _ -> {
        sandbox.apply(manifests.openPolicy());
        windowOpen = true;
      }
      case WipeNodeWrightStatus _ -> wipeStatus(NodeWright.class);
      case WipePolicyStatus _ -> wipeStatus(MaintenancePolicy.class);
    }
    return Optional.empty();
  }

  List<SandboxNode> targets(Command command) {
    return switch (command) {
      case Rerun(int node) -> List.of(hosts.get(node));
      case RerunConfig(int node) -> List.of(hosts.get(node));
      case ResetNode(int node) -> List.of(hosts.get(node));
      case ResetPackage _, Reset _ -> hosts;
    };
  }

  TestPackageSpec spec() {
    return spec;
  }

  long generation() {
    return generation;
  }

  /// Whether the NodeWright must become Ready without a further action.
  boolean expectsReady() {
    return windowOpen && spec.canComplete();
  }

  private Optional<String> edit(Edit edit) {
    try {
      // The webhook allows a downgrade only after an uninstall, or with uninstalls disabled.
      if (edit instanceof Downgrade && spec.uninstall() == UninstallMode.ENABLED) {
        apply(spec.with(UninstallMode.DISABLED));
      }
      apply(spec.after(edit));
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getStatus() == null || !e.getStatus().getMessage().contains("denied the request")) {
        throw e;
      }
      return Optional.of(e.getStatus().getMessage());
    }
  }

  private void apply(TestPackageSpec edited) {
    generation =
        sandbox
            .client()
            .resource(manifests.nodeWright(edited))
            .serverSideApply()
            .getMetadata()
            .getGeneration();
    spec = edited;
  }

  private Optional<String> run(Command command) {
    String node = targets(command).getFirst().name();
    String rerun =
        "package rerun %s --nodewright %s --node %s".formatted(TestPackage.NAME, name, node);
    String line =
        switch (command) {
          case Rerun _ -> rerun;
          case RerunConfig _ -> rerun + " --stage config";
          case ResetNode _ -> "node reset %s --nodewright %s".formatted(node, name);
          case ResetPackage _ -> "reset %s --package %s".formatted(name, TestPackage.NAME);
          case Reset _ -> "reset " + name;
        };
    Optional<String> error = plugin.run(sandbox.kubeconfig(), (line + " --confirm").split(" ", -1));
    if (error.isPresent() && !error.get().contains("is being uninstalled")) {
      throw new AssertionError("kubectl nodewright " + line + " failed: " + error.get());
    }
    return error.map(String::strip);
  }

  private <T extends HasMetadata> void wipeStatus(Class<T> kind) {
    sandbox
        .client()
        .resources(kind)
        .withName(name)
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": null}");
  }
}
