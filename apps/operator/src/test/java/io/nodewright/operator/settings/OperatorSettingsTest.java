package io.nodewright.operator.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.rollout.Taint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Parsing and defaults of settings.
class OperatorSettingsTest {

  private static final String AGENT = "example.com/agent:7.0.0";

  static Stream<Arguments> badValues() {
    return Stream.of(
        bad(
            "a TTL below one minute",
            "JOB_TTL_SUCCEEDED",
            "30s",
            "is shorter than 1m; use 1m or more, e.g. 1h"),
        bad(
            "a taint key with two slashes",
            "RUNTIME_REQUIRED_TAINT",
            "a/b/c=on:NoSchedule",
            "invalid key"),
        bad("an empty taint prefix", "RUNTIME_REQUIRED_TAINT", "/b:NoSchedule", "invalid key"),
        bad(
            "a taint name of 64 characters",
            "RUNTIME_REQUIRED_TAINT",
            "k".repeat(64) + ":NoSchedule",
            "invalid key"),
        bad("an unknown pull policy", "PACKAGE_PULL_POLICY", "always", "use Always, IfNotPresent"),
        bad("no agent image", "AGENT_IMAGE", "", "is missing; use an image reference, e.g."),
        bad("a TTL of zero", "JOB_TTL_FAILED", "0", "is shorter than 1m; use 1m or more, e.g. 24h"),
        bad("an upper-case namespace", "NAMESPACE", "Node", "is not a valid DNS label"),
        bad("a non-numeric webhook port", "WEBHOOK_PORT", ":x", "is not a valid [host]:port"),
        bad(
            "an unknown certificate source",
            "WEBHOOK_CERTIFICATES",
            "cert-manager",
            "is not a valid certificate source; use operator or external"),
        bad(
            "an unsupported boolean spelling",
            "LEADER_ELECTION",
            "yes",
            "is not a valid boolean; use true or"),
        bad("spaces around a boolean", "REAPPLY_ON_REBOOT", " true", "is not a valid boolean"),
        bad(
            "an unknown log level",
            "LOG_LEVEL",
            "trace",
            "is not a valid log level; use debug, info, warn"),
        bad("a bare port", "PROBE_PORT", "8081", "is not a valid [host]:port; use e.g. :8081"),
        bad("probes disabled", "PROBE_PORT", "0", "is not a valid [host]:port; use e.g. :8081"),
        bad("a port too high", "METRICS_PORT", ":70000", "is not a valid port; use 1 to 65535"),
        bad(
            "a Secret name with an underscore",
            "IMAGE_PULL_SECRET",
            "my_secret",
            "is not a valid object"),
        bad(
            "a Service name with a dot",
            "WEBHOOK_SERVICE_NAME",
            "a.b",
            "is not a valid Service name"),
        bad(
            "a domain that ends with a dot",
            "KUBERNETES_CLUSTER_DOMAIN",
            "a.",
            "is not a valid object name"),
        bad("an image with a space", "AGENT_IMAGE", "agent 7", "is not a valid image reference"),
        bad("the host's root", "COPY_DIR_ROOT", "/", "is the root of the host"),
        bad("a path that resolves to /", "AGENT_LOG_ROOT", "/var/..", "is the root of the host"),
        bad("a relative path", "AGENT_LOG_ROOT", "var/log", "is not a valid absolute path"),
        bad("a signed duration", "LEGACY_CLEANUP_DELAY", "-1h", "is not a valid duration"),
        bad("a unit that does not exist", "JOB_STAGE_TIMEOUT", "1d", "is not a valid duration"),
        bad("a number without unit", "JOB_STAGE_TIMEOUT", "10", "is not a valid duration"),
        bad(
            "a negative count",
            "JOB_BACKOFF_LIMIT",
            "-1",
            "is not a valid whole number; use 0 or more"),
        bad("a count that overflows an int", "JOB_BACKOFF_LIMIT", "4294967296", "is too large"),
        bad("a short interval", "DEFAULT_INTERVAL", "59s", "is shorter than 1m; use 1m or more"),
        bad("zero memory", "INTERRUPT_MEMORY", "0", "is not positive"),
        bad("a quantity with a space", "INTERRUPT_MEMORY", "256 Mi", "is not a valid quantity"),
        bad(
            "a taint without effect",
            "RUNTIME_REQUIRED_TAINT",
            "gate=on",
            "is missing a valid effect"),
        bad(
            "an unknown taint effect",
            "RUNTIME_REQUIRED_TAINT",
            "gate:Never",
            "is missing a valid effect"),
        bad("a taint without key", "RUNTIME_REQUIRED_TAINT", "=on:NoSchedule", "invalid key"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badValues")
  void rejectsAnInvalidValue(String row, String variable, String value, String problem) {
    List<String> problems = problemsOf(environment(variable, value));

    assertEquals(1, problems.size(), problems::toString);
    assertEquals(
        true,
        problems.getFirst().startsWith(variable + ": \"" + value + "\" ")
            && problems.getFirst().contains(problem),
        problems::getFirst);
  }

  @Test
  @DisplayName("all invalid variables are reported together, in a fixed order")
  void reportsAllInvalidVariablesInOrder() {
    Map<String, String> environment = environment("JOB_TTL_FAILED", "30s");
    environment.put("NAMESPACE", "A");
    environment.remove("AGENT_IMAGE");

    assertEquals(
        List.of("NAMESPACE", "AGENT_IMAGE", "JOB_TTL_FAILED"),
        problemsOf(environment).stream().map(p -> p.substring(0, p.indexOf(':'))).toList());
  }

  static Stream<Arguments> goodValues() {
    return Stream.of(
        good("unset", "NAMESPACE", "", OperatorSettings::namespace, "nodewright"),
        good("one letter", "LEADER_ELECTION", "f", OperatorSettings::leaderElection, false),
        good("warn is accepted", "LOG_LEVEL", "warn", OperatorSettings::logLevel, LogLevel.WARN),
        good(
            "0 disables",
            "METRICS_PORT",
            "0",
            OperatorSettings::metrics,
            new ListenAddress.Disabled()),
        good(
            "with a host",
            "PROBE_PORT",
            "127.0.0.1:80",
            OperatorSettings::probes,
            new ListenAddress.HostPort("127.0.0.1", 80)),
        good(
            "unset",
            "PROBE_PORT",
            "",
            OperatorSettings::probes,
            new ListenAddress.HostPort("", 8081)),
        good("two secrets", "IMAGE_PULL_SECRET", "a, b", OperatorSettings::imagePullSecret, "a,b"),
        good("no secret", "IMAGE_PULL_SECRET", "", OperatorSettings::imagePullSecret, ""),
        good(
            "a host with port and a digest",
            "AGENT_IMAGE",
            "reg.example:5000/a/b:1@sha256:" + "0".repeat(64),
            OperatorSettings::agentImage,
            "reg.example:5000/a/b:1@sha256:" + "0".repeat(64)),
        good(
            "a slash at the end is dropped",
            "COPY_DIR_ROOT",
            "/opt/work/",
            OperatorSettings::copyDirRoot,
            "/opt/work"),
        good(
            "exactly the minimum",
            "JOB_TTL_SUCCEEDED",
            "60s",
            OperatorSettings::ttlSucceeded,
            Duration.ofMinutes(1)),
        good(
            "two units",
            "JOB_TTL_FAILED",
            "1h30m",
            OperatorSettings::ttlFailed,
            Duration.ofMinutes(90)),
        good(
            "a fraction",
            "JOB_STAGE_TIMEOUT",
            "1.5h",
            OperatorSettings::stageTimeout,
            Duration.ofMinutes(90)),
        good("no timeout", "JOB_STAGE_TIMEOUT", "0", OperatorSettings::stageTimeout, Duration.ZERO),
        good(
            "a prefixed key",
            "RUNTIME_REQUIRED_TAINT",
            "example.com/gate=on:NoSchedule",
            OperatorSettings::runtimeRequiredTaint,
            new Taint("example.com/gate", "on", "NoSchedule")),
        good("one attempt", "JOB_BACKOFF_LIMIT", "0", OperatorSettings::backoffLimit, 0),
        good("unset", "INTERRUPT_MEMORY", "", OperatorSettings::interruptMemory, "256Mi"),
        good(
            "without a value",
            "RUNTIME_REQUIRED_TAINT",
            "gate:NoExecute",
            OperatorSettings::runtimeRequiredTaint,
            new Taint("gate", "", "NoExecute")),
        good(
            "53 characters of key",
            "RUNTIME_REQUIRED_TAINT",
            "k".repeat(53) + "=v:NoSchedule",
            OperatorSettings::runtimeRequiredTaint,
            new Taint("k".repeat(53), "v", "NoSchedule")));
  }

  @ParameterizedTest(name = "{1} {0}")
  @MethodSource("goodValues")
  void parsesAValidValue(
      String row,
      String variable,
      String value,
      Function<OperatorSettings, Object> read,
      Object wanted)
      throws InvalidSettingsException {
    assertEquals(wanted, read.apply(OperatorSettings.from(environment(variable, value))));
  }

  @Test
  void reportsEffectiveValuesAndIgnoredVariables() throws InvalidSettingsException {
    OperatorSettings settings =
        OperatorSettings.from(environment("RUNTIME_REQUIRED_TAINT_KEY", "old"));

    assertEquals("1h", settings.effective().get("JOB_TTL_SUCCEEDED"));
    assertEquals(AGENT, settings.effective().get("AGENT_IMAGE"));
    assertEquals(
        List.of("RUNTIME_REQUIRED_TAINT_KEY is ignored; use RUNTIME_REQUIRED_TAINT"),
        settings.warnings());
  }

  private static Arguments bad(String row, String variable, String value, String problem) {
    return arguments(row, variable, value, problem);
  }

  private static Arguments good(
      String row,
      String variable,
      String value,
      Function<OperatorSettings, Object> read,
      Object wanted) {
    return arguments(row, variable, value, read, wanted);
  }

  private static Map<String, String> environment(String variable, String value) {
    Map<String, String> environment = new TreeMap<>(Map.of("AGENT_IMAGE", AGENT));
    environment.put(variable, value);
    return environment;
  }

  private static List<String> problemsOf(Map<String, String> environment) {
    return assertThrows(InvalidSettingsException.class, () -> OperatorSettings.from(environment))
        .problems();
  }
}
