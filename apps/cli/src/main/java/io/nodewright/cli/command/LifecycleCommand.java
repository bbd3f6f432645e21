package io.nodewright.cli.command;

import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.cli.rollout.GitOpsOwner;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// The `pause`, `resume`, `disable` and `enable` commands.
abstract class LifecycleCommand implements Callable<Integer> {

  private final Session session;
  private final LifecycleVerb verb;
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  LifecycleCommand(Session session, LifecycleVerb verb) {
    this.session = session;
    this.verb = verb;
  }

  @Command(
      name = "pause",
      description = {
        "Pause a NodeWright, and later ones on the same nodes.",
        "Running Jobs are suspended and their pods terminated. After resume, their stages",
        "restart, skipping steps that are recorded as done."
      },
      customSynopsis = "${ROOT-COMMAND-NAME} pause <nodewright> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright pause kernel-tune",
        "  kubectl nodewright pause kernel-tune --confirm"
      })
  static final class Pause extends LifecycleCommand {
    Pause(Session session) {
      super(session, LifecycleVerb.PAUSE);
    }
  }

  @Command(
      name = "resume",
      description = {
        "Resume a paused NodeWright.",
        "Suspended stages run again; drains and interrupts may start immediately."
      },
      customSynopsis = "${ROOT-COMMAND-NAME} resume <nodewright> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright resume kernel-tune",
        "  kubectl nodewright resume kernel-tune --dry-run"
      })
  static final class Resume extends LifecycleCommand {
    Resume(Session session) {
      super(session, LifecycleVerb.RESUME);
    }
  }

  @Command(
      name = "disable",
      description = {
        "Skip a NodeWright: no new stages start, and later NodeWrights proceed.",
        "Running stages finish. Use pause to stop them."
      },
      customSynopsis = "${ROOT-COMMAND-NAME} disable <nodewright> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright disable kernel-tune",
        "  kubectl nodewright disable kernel-tune --confirm"
      })
  static final class Disable extends LifecycleCommand {
    Disable(Session session) {
      super(session, LifecycleVerb.DISABLE);
    }
  }

  @Command(
      name = "enable",
      description = {
        "Enable a disabled NodeWright.",
        "Stages start again, unless it is still paused; drains and interrupts may start"
            + " immediately."
      },
      customSynopsis = "${ROOT-COMMAND-NAME} enable <nodewright> [flags]",
      footer = {
        "",
        "Examples:",
        "  kubectl nodewright enable kernel-tune",
        "  kubectl nodewright enable kernel-tune -y"
      })
  static final class Enable extends LifecycleCommand {
    Enable(Session session) {
      super(session, LifecycleVerb.ENABLE);
    }
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    NodeWrightClient.Manifest stored = session.nodeWrights().manifest(name);
    NodeWrightView nodeWright = stored.view();
    session.requireOperatorVersion(
        verb.commandName(), Session.MIN_VERSION_FOR_ROLLOUT_CONTROL, nodeWright.operatorVersion());
    ChangeReport report = new ChangeReport();
    if (verb.alreadyApplied(nodeWright)) {
      session
          .resultPrinter()
          .result("NodeWright \"%s\" %s".formatted(name, verb.alreadyAppliedMessage()));
      report.skipped(name, verb.alreadyAppliedMessage());
      if (verb.sets() && GitOpsOwner.removesAnnotation(stored.json(), verb.key())) {
        session
            .console()
            .warning(
                "kubectl set the annotation %s, so Flux's next sync removes it; add it to Git, or suspend the sync"
                    .formatted(verb.key()));
      }
    } else {
      GitOpsOwner.ofAnnotation(stored.json(), verb.key())
          .ifPresent(
              tool ->
                  session
                      .console()
                      .warning(
                          "%s sets the annotation %s, and its next sync reverts this; remove the annotation from Git"
                              .formatted(tool, verb.key())));
      change(name, report);
    }
    String held = verb.remainingHold(nodeWright);
    if (!held.isEmpty()) {
      session.console().note("nodewright \"%s\" is still %s".formatted(name, held));
    }
    session.finish(report, verb.commandName(), name);
    return 0;
  }

  private void change(String name, ChangeReport report) {
    report.changed(name);
    if (session.dryRun()) {
      session
          .resultPrinter()
          .result(
              "nodewright \"%s\": %s annotation %s"
                  .formatted(
                      name,
                      verb.sets() ? "set" : "remove",
                      verb.sets() ? verb.key() + "=true" : verb.key()));
      return;
    }
    List<String> preview = new ArrayList<>();
    preview.add("This will %s NodeWright \"%s\":".formatted(verb.commandName(), name));
    verb.effects().forEach(effect -> preview.add("  " + effect));
    session.preview(preview);
    session.confirm(confirm.given());
    if (verb.sets()) {
      session.nodeWrights().annotate(name, verb.key(), io.nodewright.api.Keys.TRUE);
    } else {
      session.nodeWrights().unannotate(name, verb.key());
    }
    session.resultPrinter().result("NodeWright \"%s\" %s".formatted(name, verb.pastTense()));
  }
}
