package io.nodewright.cli.command;

import io.nodewright.cli.cluster.ApiServer;
import io.nodewright.cli.cluster.NodeWrights;
import io.nodewright.cli.cluster.Nodes;
import io.nodewright.cli.cluster.Operators;
import io.nodewright.cli.cluster.Preflight;
import io.nodewright.cli.cluster.Target;
import io.nodewright.cli.cluster.VersionGate;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Documents;
import io.nodewright.cli.console.Format;
import io.nodewright.cli.console.Told;
import io.nodewright.cli.console.UsageFailure;
import io.nodewright.cli.edit.NodeWriter;
import io.nodewright.cli.edit.Report;
import io.nodewright.cli.nodes.NodePatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The state of one invocation: the console, the global flags, and the API client, which is created
/// on first use.
public final class Session implements AutoCloseable {

  /// The oldest operator version that reads the current format of the node state annotation.
  static final String STATE_MAP = "v0.7.5";

  /// The oldest operator version that supports the pause and disable annotations and batch state.
  static final String ANNOTATIONS = "v0.8.0";

  private static final Duration BOUND = Duration.ofSeconds(30);

  private final Console console;
  private final Map<String, String> environment;
  private final BuildInfo build = BuildInfo.read();
  private final GlobalFlags flags = new GlobalFlags();
  private @Nullable ApiServer api;
  private boolean checked;
  private boolean incomplete;
  private @Nullable Operators operators;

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

  Format format() {
    return Format.of(flags.output());
  }

  boolean dryRun() {
    return flags.dryRun();
  }

  /// Applies and validates the global flags, before any API request.
  void begin() {
    if (flags.verbose()) {
      console.makeVerbose();
    }
    format();
  }

  /// The API client. The first call checks that the cluster serves the NodeWright API.
  ApiServer api() {
    ApiServer connected = unchecked(BOUND);
    if (!checked) {
      Preflight.check(connected);
      checked = true;
    }
    return connected;
  }

  /// The API client, without checking that the cluster serves the NodeWright API.
  ///
  /// @param bound the default request timeout; ignored if the client already exists
  ApiServer unchecked(Duration bound) {
    return connect(flags.connection().target(), flags.connection().timeout(bound));
  }

  /// Creates the API client with these settings, or returns the existing one.
  ApiServer connect(Target target, Duration bound) {
    ApiServer connected = api;
    if (connected == null) {
      connected =
          ApiServer.connect(
              target, "kubectl-nodewright/" + build.version(), bound, environment, console::detail);
      api = connected;
    }
    return connected;
  }

  Nodes nodes() {
    return new Nodes(api());
  }

  NodeWrights nodeWrights() {
    return new NodeWrights(api());
  }

  Operators operators() {
    Operators known = operators;
    if (known == null) {
      known = new Operators(unchecked(BOUND), console, flags.namespace());
      operators = known;
    }
    return known;
  }

  void gate(String command, String lowest, String stamped) {
    VersionGate.check(command, lowest, stamped, operators(), console);
  }

  /// Prints a preview of the changes to stderr.
  void preview(List<String> lines) {
    lines.forEach(console::say);
  }

  /// Prompts for confirmation, unless `--confirm` or `--dry-run` was given.
  void confirm(boolean confirmed) {
    if (!confirmed && !dryRun()) {
      console.confirm();
    }
  }

  NodeWriter.Told telling() {
    return new NodeWriter.Told(console, !format().document(), dryRun());
  }

  /// Ends a command that changes the cluster: prints the report if the output is JSON or YAML, and
  /// exits with 1 if any write failed.
  void conclude(Report report, String command, String nodeWright) {
    if (format().document()) {
      Documents.print(console, format(), report.document(command, dryRun(), nodeWright));
    }
    if (report.anyFailed()) {
      throw new Told(1);
    }
  }

  /// Prints JSON or YAML, as selected by `--output`.
  void document(JsonNode document) {
    Documents.print(console, format(), document);
  }

  /// The nodes that match the patterns, for a read-only command. Warns about each pattern that
  /// matches nothing.
  Set<String> chosen(NodePatterns patterns, Set<String> nodes) {
    NodePatterns.Chosen chosen = patterns.choose(nodes);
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
  static List<String> exactly(List<String> arguments, int count) {
    if (arguments.size() != count) {
      throw new UsageFailure(
          "accepts %d argument(s), received %d".formatted(count, arguments.size()));
    }
    return filled(arguments);
  }

  /// Returns the arguments if there is at least one and none is empty.
  static List<String> atLeastOne(List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new UsageFailure("accepts at least 1 argument(s), received 0");
    }
    return filled(arguments);
  }

  /// An empty argument is usually an unset shell variable, and the API server would take an empty
  /// name to mean all objects.
  private static List<String> filled(List<String> arguments) {
    int empty = arguments.indexOf("");
    if (empty >= 0) {
      throw new UsageFailure("argument %d is empty".formatted(empty + 1));
    }
    return arguments;
  }

  @Override
  public void close() {
    ApiServer connected = api;
    if (connected != null) {
      connected.close();
    }
  }
}
