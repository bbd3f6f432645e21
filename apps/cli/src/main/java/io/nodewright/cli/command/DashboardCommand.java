package io.nodewright.cli.command;

import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.dashboard.Dashboard;
import io.nodewright.cli.dashboard.DashboardServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "dashboard",
    description = {
      "Serve a live, read-only dashboard on localhost.",
      "Prints its address and runs until Ctrl-C. It uses your credentials, listens",
      "on 127.0.0.1 only, and installs nothing in the cluster."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} dashboard [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright dashboard",
      "  kubectl nodewright dashboard --context production --port 8765"
    })
final class DashboardCommand implements Callable<Integer> {

  private final Session session;

  @Option(
      names = "--port",
      paramLabel = "<port>",
      description = "Port to listen on (default: any free port).")
  private int port;

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  DashboardCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() throws InterruptedException {
    Session.requireArguments(arguments, 0);
    if (port < 0 || port > 65535) {
      throw new UsageFailure("invalid --port \"" + port + "\": expected 0 to 65535");
    }
    if (session.format().machineReadable()) {
      throw new UsageFailure(
          "dashboard has no "
              + session.format().flagValue()
              + " output; use explain or node status");
    }
    try (Dashboard dashboard = new Dashboard(session.api(), session.operators());
        DashboardServer server = new DashboardServer(dashboard, port)) {
      if (session.operators().deployment().isEmpty()) {
        session
            .console()
            .note(
                "no operator Deployment is visible in namespace \"%s\"; if it is elsewhere, pass --namespace"
                    .formatted(session.operators().namespace()));
      }
      session.console().result(server.address());
      session.console().flush();
      session
          .console()
          .info(
              "Open this address in a browser. It contains an access token. Press Ctrl-C to stop.");
      Thread.currentThread().join();
    }
    return 0;
  }
}
