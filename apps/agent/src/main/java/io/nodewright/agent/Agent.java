package io.nodewright.agent;

import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.Mode;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.inspect.InspectionReport;
import io.nodewright.agent.inspect.Inspector;
import io.nodewright.agent.process.Capabilities;
import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.AgentLog;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import io.nodewright.agent.settings.AgentSettings;
import io.nodewright.agent.settings.HostAccessMode;
import io.nodewright.agent.validate.FindingsFormatter;
import io.nodewright.agent.validate.PackageValidation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/// One invocation of the agent, from its command line to its exit code.
///
/// @param stop raised on SIGTERM or SIGINT
public record Agent(ContainerPaths container, InstantSource clock, StopSignal stop) {

  /// Exit code for success, or when there was nothing to do.
  public static final int EXIT_OK = 0;

  /// Exit code for a failure. One ERROR line on stderr gives the cause.
  public static final int EXIT_FAILURE = 1;

  /// Exit code for invalid arguments.
  public static final int EXIT_USAGE = 2;

  /// Runs the agent and returns its exit code. `stdout` receives the banner, the step headers and
  /// the steps' standard output; everything else goes to `stderr`.
  public int run(
      List<String> arguments,
      Map<String, String> environment,
      OutputStream stdout,
      OutputStream stderr) {
    AgentLog messages = new AgentLog(stderr, clock, container.terminationLog());
    try {
      return switch (Invocation.parse(arguments, container.hostMount())) {
        case Invocation.Version _ -> {
          print(stdout, AgentVersion.text() + "\n");
          yield EXIT_OK;
        }
        case Invocation.Validate validate -> validate(validate, stdout);
        case Invocation.UsageError(String reason) -> {
          messages.plain(reason);
          messages.plain(Invocation.USAGE);
          yield EXIT_USAGE;
        }
        case Invocation.UnknownMode(String word) -> {
          messages.warn(
              "unknown mode \"%s\": nothing to do (supported: %s)".formatted(word, Mode.allIds()));
          yield EXIT_OK;
        }
        case Invocation.Inspect inspect ->
            inspect(inspect, environment, new Streams(stdout, stderr), messages);
        case Invocation.Run run -> {
          run(run, environment, new Streams(stdout, stderr), messages);
          yield EXIT_OK;
        }
      };
    } catch (AgentFailure e) {
      messages.failed(e);
      return EXIT_FAILURE;
    } catch (ExceptionInInitializerError e) {
      messages.failed(AgentFailure.of("this machine cannot run the agent: " + e.getCause()));
      return EXIT_FAILURE;
    } catch (RuntimeException | Error e) {
      messages.failed(AgentFailure.of("internal error: " + e));
      return EXIT_FAILURE;
    }
  }

  record Streams(OutputStream stdout, OutputStream stderr) {}

  private void run(
      Invocation.Run run, Map<String, String> environment, Streams streams, AgentLog messages)
      throws AgentFailure {
    AgentSettings settings = AgentSettings.from(environment);
    if (run.mode() == Mode.INTERRUPT) {
      settings.resourceId().requireOneComponent();
    }
    print(streams.stdout(), Banner.of(run, settings));
    warnAboutSettings(settings, environment, messages);
    if (stop.raised()) {
      throw AgentFailure.of("stopped by a signal before anything was done");
    }
    HostRoot root = requireHost(run.root(), settings);
    new RunSequence(
            this,
            run,
            new PackageOnHost(root, run.copy(), settings, environment, streams, messages))
        .execute();
  }

  /// Exits with a failure only if the package is invalid. Any other result exits with 0, because a
  /// retry of the container would not change it.
  private int inspect(
      Invocation.Inspect inspect,
      Map<String, String> environment,
      Streams streams,
      AgentLog messages)
      throws AgentFailure {
    InspectionReport report;
    try {
      AgentSettings settings = AgentSettings.from(environment);
      HostRoot root = requireHost(inspect.root(), settings);
      PackageOnHost host =
          new PackageOnHost(root, inspect.copy(), settings, environment, streams, messages);
      report =
          new Inspector(host.load(container.nodeFiles()), host.stepContext(), messages, stop)
              .run(inspect.inspection(), inspect.stages());
    } catch (AgentFailure e) {
      report = InspectionReport.error(inspect.inspection(), List.of(e.text()));
    }
    messages.terminationMessage(report.text());
    print(streams.stdout(), "\n" + report.text()); // a step's last line may lack its line break
    return report.result() == InspectionReport.Result.INVALID ? EXIT_FAILURE : EXIT_OK;
  }

  private static int validate(Invocation.Validate validate, OutputStream stdout)
      throws AgentFailure {
    List<Finding> findings = PackageValidation.of(Path.of(validate.path()));
    print(
        stdout,
        validate.json() ? FindingsFormatter.json(findings) : FindingsFormatter.lines(findings));
    boolean bad =
        validate.strict()
            ? !findings.isEmpty()
            : findings.stream().anyMatch(finding -> finding.level() == Finding.Level.ERROR);
    return bad ? EXIT_FAILURE : EXIT_OK;
  }

  private static void warnAboutSettings(
      AgentSettings settings, Map<String, String> environment, AgentLog messages) {
    for (String name : settings.notBoolean()) {
      messages.warn(
          name + " is neither true nor false: taken as false",
          LogField.of("value", environment.getOrDefault(name, "")));
    }
    if (settings.rootMode() == HostAccessMode.PREFIX) {
      messages.warn("root mode is prefix: steps run without chroot (for tests only)");
    }
  }

  private static HostRoot requireHost(String path, AgentSettings settings) throws AgentFailure {
    HostRoot root = new HostRoot(Path.of(path));
    if (!root.isDirectory()) {
      throw AgentFailure.of("ROOT \"" + path + "\" is not a directory");
    }
    settings.requireAbsoluteDataDirectory();
    boolean changesRoot = settings.rootMode() == HostAccessMode.CHROOT && !root.isContainerRoot();
    if (changesRoot && !Capabilities.mayChangeRoot()) {
      throw AgentFailure.of(
          "changing root into \"%s\" needs CAP_SYS_CHROOT (run the agent privileged, as uid 0)"
              .formatted(path));
    }
    return root;
  }

  private static void print(OutputStream stdout, String text) throws AgentFailure {
    try {
      stdout.write(text.getBytes(StandardCharsets.UTF_8));
      stdout.flush();
    } catch (IOException e) {
      throw AgentFailure.of("stdout cannot be written: " + IoErrorMessages.of(e));
    }
  }
}
