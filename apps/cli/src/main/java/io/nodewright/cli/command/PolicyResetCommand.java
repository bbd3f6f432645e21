package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.BatchReset;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "reset",
    description = {
      "Reset a NodeWright's batch state, which resumes a stopped rollout.",
      "The argument is a NodeWright, not a policy. Node state and order are kept."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} deployment-policy reset <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright deployment-policy reset kernel-tune",
      "  kubectl nodewright dp reset kernel-tune --confirm"
    })
final class PolicyResetCommand implements Callable<Integer> {

  private final Session session;
  @Mixin private ConfirmFlag confirm = new ConfirmFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  PolicyResetCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    NodeWrightView nodeWright = session.nodeWrights().get(name);
    session.requireOperatorVersion(
        "deployment-policy reset",
        Session.MIN_VERSION_FOR_ROLLOUT_CONTROL,
        nodeWright.operatorVersion());
    BatchReset batches = new BatchReset(session.nodeWrights().status(name), false);
    ChangeReport report = new ChangeReport();
    if (batches.needed()) {
      reset(name, batches, report);
    } else {
      session.resultPrinter().result("nodewright \"%s\" has no batch state".formatted(name));
    }
    session.finish(report, "deployment-policy reset", name);
    return 0;
  }

  private void reset(String name, BatchReset batches, ChangeReport report) {
    if (session.dryRun()) {
      session.resultPrinter().result(BatchStateWriter.plan(name, batches));
    } else {
      List<String> compartments = batches.compartments();
      session.preview(
          List.of(
              "This will reset the batch state of NodeWright \"%s\" in %s: %s"
                  .formatted(
                      name,
                      BatchStateWriter.counted(compartments),
                      String.join(", ", compartments))));
      session.confirm(confirm.given());
      BatchStateWriter.write(session.nodeWrights(), name, false);
      session.resultPrinter().result("batch state reset");
    }
    report.batchReset();
  }
}
