package io.nodewright.cli.command;

import io.nodewright.api.internal.ReachWarnings;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "status",
    description = {
      "Follow a NodeWright's rollout until it is complete.",
      "Like wait, exits with 1 if the rollout has stopped or was rolled back."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} rollout status <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright rollout status kernel-tune",
      "  kubectl nodewright rollout status kernel-tune --watch=false"
    })
final class RolloutStatusCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = {"-w", "--watch"},
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "<bool>",
      description = "With false, print the current progress and exit (default: true).")
  private boolean watch = true;

  @Mixin private TimeoutFlag timeout = new TimeoutFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  RolloutStatusCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());

    NodeWrightView now = session.nodeWrights().get(name);
    if (watch && now.deleting()) {
      throw new Failure(
          "nodewright \"%1$s\" is being deleted; to follow that, run kubectl wait --for=delete --timeout=1h nodewright/%1$s"
              .formatted(name));
    }
    if (watch) {
      new WaitCommand(session, timeout).await(name, Status.COMPLETE, timeout.value());
      now = session.nodeWrights().get(name);
    }
    session.console().result(RolloutConditions.progress(now));
    if (now.status().status() == Status.COMPLETE && now.status().completeNodes().equals("0/0")) {
      session.console().warning(ReachWarnings.NO_NODE);
    }
    RolloutConditions.requireRunning(now);
    return 0;
  }
}
