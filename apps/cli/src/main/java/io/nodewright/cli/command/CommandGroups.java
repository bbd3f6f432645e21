package io.nodewright.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Parent commands that only group subcommands.
final class CommandGroups {

  private CommandGroups() {}

  @Command(
      name = "node",
      description = "Inspect, reset and ignore nodes.",
      customSynopsis = "${ROOT-COMMAND-NAME} node <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright node list --nodewright kernel-tune",
        "  kubectl nodewright node status 'gpu[0-9]+'"
      })
  static final class NodeCommands extends ParentCommand {
    NodeCommands(Session session) {
      super(session);
    }
  }

  @Command(
      name = "package",
      description = "Inspect, rerun and develop packages.",
      customSynopsis = "${ROOT-COMMAND-NAME} package <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright package status grub --nodewright kernel-tune",
        "  kubectl nodewright package logs grub --nodewright kernel-tune --node gpu2",
        "  kubectl nodewright package init kernel-tune"
      })
  static final class PackageCommands extends ParentCommand {
    PackageCommands(Session session) {
      super(session);
    }
  }

  @Command(
      name = "deployment-policy",
      aliases = "dp",
      description = "Manage the batch state of a rollout.",
      customSynopsis = "${ROOT-COMMAND-NAME} deployment-policy <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright deployment-policy reset kernel-tune",
        "  kubectl nodewright dp reset kernel-tune --dry-run"
      })
  static final class DeploymentPolicyCommands extends ParentCommand {
    DeploymentPolicyCommands(Session session) {
      super(session);
    }
  }

  @Command(
      name = "maintenance-policy",
      description = "Override a MaintenancePolicy in an emergency.",
      customSynopsis = "${ROOT-COMMAND-NAME} maintenance-policy <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright maintenance-policy override gpu --for 2h --reason hotfix",
        "  kubectl nodewright maintenance-policy override gpu --clear"
      })
  static final class MaintenancePolicyCommands extends ParentCommand {
    MaintenancePolicyCommands(Session session) {
      super(session);
    }
  }

  @Command(
      name = "rollout",
      description = "Show revisions, undo a change, and approve a canary.",
      customSynopsis = "${ROOT-COMMAND-NAME} rollout <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright rollout history kernel-tune",
        "  kubectl nodewright rollout undo kernel-tune",
        "  kubectl nodewright rollout approve kernel-tune"
      })
  static final class RolloutCommands extends ParentCommand {
    RolloutCommands(Session session) {
      super(session);
    }
  }

  @Command(
      name = "lifecycle",
      description = "Same as the top-level verbs: pause, resume, disable, enable.",
      customSynopsis = "${ROOT-COMMAND-NAME} lifecycle <command> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright lifecycle pause kernel-tune",
        "  kubectl nodewright lifecycle resume kernel-tune --confirm"
      })
  static final class LifecycleCommands extends ParentCommand {
    LifecycleCommands(Session session) {
      super(session);
    }
  }

  /// A command that prints its help when it is run without a subcommand.
  abstract static class ParentCommand implements Callable<Integer> {
    private final Session session;
    @Spec private CommandSpec spec;

    ParentCommand(Session session) {
      this.session = session;
    }

    @Override
    public Integer call() {
      session.console().text(spec.commandLine().getUsageMessage());
      return 0;
    }
  }
}
