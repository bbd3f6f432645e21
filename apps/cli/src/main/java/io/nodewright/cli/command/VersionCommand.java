package io.nodewright.cli.command;

import io.nodewright.api.value.Durations;
import io.nodewright.cli.cluster.OperatorDeployment;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.UsageFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "version",
    description = "Print the plugin and operator versions, and the agent image.",
    customSynopsis = "${ROOT-COMMAND-NAME} version [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright version",
      "  kubectl nodewright version --client-only"
    })
final class VersionCommand implements Callable<Integer> {

  private final Session session;

  @Option(
      names = {"--client-only", "--client"},
      description = "Print only the plugin's version, without contacting the cluster.")
  private boolean clientOnly;

  @Option(
      names = "--timeout",
      paramLabel = "<duration>",
      description = "Total timeout for API requests (default: 10s).")
  private String timeout = "10s";

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  VersionCommand(Session session) {
    this.session = session;
  }

  static String pluginLine(BuildInfo build) {
    return "NodeWright plugin:\t" + build.shown();
  }

  @Override
  public Integer call() {
    Session.requireArguments(arguments, 0);
    Duration limit =
        Durations.parse(timeout)
            .filter(Duration::isPositive)
            .orElseThrow(
                () ->
                    new UsageFailure(
                        "invalid --timeout \"" + timeout + "\": expected a duration like 10s"));
    OperatorInfo operator = clientOnly ? OperatorInfo.NOT_REQUESTED : findOperator(limit);
    if (session.format().machineReadable()) {
      session.printDocument(document(operator));
      return 0;
    }
    session.console().result(pluginLine(session.build()));
    if (!clientOnly) {
      String shown =
          operator.error().isEmpty() ? operator.version() : "unknown (" + operator.error() + ")";
      session.console().result("NodeWright operator:\t" + shown);
    }
    if (!operator.agent().isEmpty()) {
      session.console().result("NodeWright agent:\t" + operator.agent());
    }
    return 0;
  }

  private record OperatorInfo(String version, String namespace, String agent, String error) {
    private static final OperatorInfo NOT_REQUESTED = unknown("");

    static OperatorInfo unknown(String error) {
      return new OperatorInfo("", "", "", error);
    }
  }

  /// Looks up the operator's version. An operator that is missing, forbidden or unreachable is
  /// reported in the result; only an unusable kubeconfig fails the command.
  private OperatorInfo findOperator(Duration limit) {
    session.apiWithoutPreflight(limit);
    FutureTask<OperatorDeployment> task = new FutureTask<>(() -> session.operators().required());
    Thread.ofVirtual().start(task);
    try {
      OperatorDeployment found = task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return found.version().isEmpty()
          ? OperatorInfo.unknown(
              "the operator's image in \"" + found.namespace() + "\" has no version")
          : new OperatorInfo(
              found.version(),
              found.namespace(),
              found.environment().getOrDefault("AGENT_IMAGE", ""),
              "");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Failure failure) {
        return OperatorInfo.unknown(failure.line());
      }
      throw new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      return OperatorInfo.unknown("no response from the cluster within " + timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Failure("interrupted");
    }
  }

  private ObjectNode document(OperatorInfo operator) {
    ObjectNode json = JsonYamlPrinter.object();
    ObjectNode plugin = json.putObject("plugin");
    plugin.put("version", session.build().version());
    plugin.put("commit", session.build().commit());
    plugin.put("buildDate", session.build().date());
    if (!clientOnly) {
      ObjectNode found = json.putObject("operator");
      if (operator.error().isEmpty()) {
        found.put("version", operator.version());
        found.put("namespace", operator.namespace());
      } else {
        found.put("error", operator.error());
      }
    }
    if (!operator.agent().isEmpty()) {
      json.putObject("agent").put("image", operator.agent());
    }
    return json;
  }
}
