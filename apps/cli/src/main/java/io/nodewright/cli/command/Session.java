package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.ApiGroupCheck;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.cli.cluster.NodeClient;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.cluster.OperatorVersionCheck;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.ExitException;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.edit.ChangeReport;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.nodes.NodePatterns;
import io.nodewright.engine.revision.RevisionView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The state of one invocation: the console, the global flags, and the API client, which is created
/// on first use.
public final class Session implements AutoCloseable {

  /// The oldest operator version that reads the current format of the node state annotation.
  static final String MIN_VERSION_FOR_NODE_STATE = "v0.7.5";

  /// The oldest operator version that supports the pause and disable annotations and batch state.
  static final String MIN_VERSION_FOR_ROLLOUT_CONTROL = "v0.8.0";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private final Console console;
  private final Map<String, String> environment;
  private final BuildInfo build = BuildInfo.read();
  private final GlobalFlags flags = new GlobalFlags();
  private @Nullable ApiClient api;
  private boolean checked;
  private boolean incomplete;
  private @Nullable OperatorDiscovery operators;

  public Session(Console console, Map<String, String> environment) {
    this.console = console;
    this.environment = Map.copyOf(environment);
  }

  Map<String, String> environment() {
    return environment;
  }

  GlobalFlags flags() {
    return flags;
  }

  Console console() {
    return console;
  }

  BuildInfo build() {
    return build;
  }

  OutputFormat format() {
    return OutputFormat.of(flags.output());
  }

  boolean dryRun() {
    return flags.dryRun();
  }

  /// Applies and validates the global flags, before any API request.
  void applyGlobalFlags() {
    if (flags.verbose()) {
      console.enableVerbose();
    }
    format();
  }

  /// The API client. The first call checks that the cluster serves the NodeWright API.
  ApiClient api() {
    ApiClient connected = apiWithoutPreflight(DEFAULT_TIMEOUT);
    if (!checked) {
      ApiGroupCheck.check(connected);
      checked = true;
    }
    return connected;
  }

  /// The API client, without checking that the cluster serves the NodeWright API.
  ///
  /// @param timeout the default request timeout; ignored if the client already exists
  ApiClient apiWithoutPreflight(Duration timeout) {
    return connect(flags.connection().target(), flags.connection().timeout(timeout));
  }

  /// Creates the API client with these settings, or returns the existing one.
  ApiClient connect(KubeconfigOverrides target, Duration timeout) {
    ApiClient connected = api;
    if (connected == null) {
      connected =
          ApiClient.connect(
              target,
              "kubectl-nodewright/" + build.version(),
              timeout,
              environment,
              console::detail,
              console::warning);
      api = connected;
    }
    return connected;
  }

  NodeClient nodes() {
    return new NodeClient(api());
  }

  NodeWrightClient nodeWrights() {
    return new NodeWrightClient(api(), this::readableRevisions);
  }

  RevisionClient revisions() {
    return new RevisionClient(api(), operators().namespace());
  }

  private Collection<RevisionView> readableRevisions() {
    try {
      return revisions().all().values();
    } catch (ApiFailure e) {
      console.detail(e.line()); // fall back to the packages in the spec
      return List.of();
    }
  }

  OperatorDiscovery operators() {
    OperatorDiscovery known = operators;
    if (known == null) {
      known =
          new OperatorDiscovery(
              apiWithoutPreflight(DEFAULT_TIMEOUT), console, flags.namespace(), build.version());
      operators = known;
    }
    return known;
  }

  void requireOperatorVersion(String command, String minimum, String stamped) {
    OperatorVersionCheck.check(command, minimum, stamped, operators(), console);
  }

  /// Prints a preview of the changes to stderr.
  void preview(List<String> lines) {
    lines.forEach(console::info);
  }

  /// Prompts for confirmation, unless `--confirm` or `--dry-run` was given.
  void confirm(boolean confirmed) {
    if (!confirmed && !dryRun()) {
      console.confirm();
    }
  }

  NodeWriter.ResultPrinter resultPrinter() {
    return new NodeWriter.ResultPrinter(console, !format().machineReadable(), dryRun());
  }

  /// Ends a command that changes the cluster: prints the report if the output is JSON or YAML, and
  /// exits with 1 if any write failed.
  void finish(ChangeReport report, String command, String nodeWright) {
    if (format().machineReadable()) {
      JsonYamlPrinter.print(console, format(), report.document(command, dryRun(), nodeWright));
    }
    if (report.anyFailed()) {
      throw new ExitException(1);
    }
  }

  /// Prints JSON or YAML, as selected by `--output`.
  void printDocument(JsonNode document) {
    JsonYamlPrinter.print(console, format(), document);
  }

  /// The nodes that match the patterns, for a read-only command. Warns about each pattern that
  /// matches nothing.
  Set<String> matchNodes(NodePatterns patterns, Set<String> nodes) {
    NodePatterns.Selection chosen = patterns.choose(nodes);
    chosen.unmatched().forEach(each -> console.warning("no node matches \"" + each + "\""));
    // A regular expression may legitimately match nothing, but an unknown plain name is an error.
    if (chosen.unmatched().stream().anyMatch(each -> each.matches("[\\w.-]+"))) {
      markIncomplete();
    }
    return chosen.names();
  }

  /// Lets the command finish but exit with 1, as kubectl does when one of several names is unknown.
  void markIncomplete() {
    incomplete = true;
  }

  boolean incomplete() {
    return incomplete;
  }

  /// Returns the arguments if there are exactly `count` and none is empty.
  static List<String> requireArguments(List<String> arguments, int count) {
    if (arguments.size() != count) {
      throw new UsageFailure(
          "accepts %d argument(s), received %d".formatted(count, arguments.size()));
    }
    return requireNonEmpty(arguments);
  }

  /// Returns the arguments if there is at least one and none is empty.
  static List<String> requireAtLeastOne(List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new UsageFailure("accepts at least 1 argument(s), received 0");
    }
    return requireNonEmpty(arguments);
  }

  /// Rejects an empty argument. It is usually an unset shell variable, and the API server would
  /// take an empty name to mean all objects.
  private static List<String> requireNonEmpty(List<String> arguments) {
    int empty = arguments.indexOf("");
    if (empty >= 0) {
      throw new UsageFailure("argument %d is empty".formatted(empty + 1));
    }
    return arguments;
  }

  @Override
  public void close() {
    ApiClient connected = api;
    if (connected != null) {
      connected.close();
    }
  }
}
