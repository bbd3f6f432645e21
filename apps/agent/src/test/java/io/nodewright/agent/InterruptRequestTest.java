package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.agent.interrupt.InterruptRequest;
import io.nodewright.agent.report.AgentFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Parsing of interrupt payloads. A rejected payload runs no command and writes no marker.
@EnabledOnOs(OS.LINUX)
class InterruptRequestTest {

  private static final String MALFORMED =
      "interrupt data is not base64 of a JSON object with a text \"type\"";

  static Stream<Arguments> refused() {
    return Stream.of(
        arguments("not base64", "@@", MALFORMED),
        json("not JSON", "x", MALFORMED),
        json("an array", "[]", MALFORMED),
        json("no type", "{}", MALFORMED),
        json("type null", "{\"type\":null}", MALFORMED),
        json("type a number", "{\"type\":5}", MALFORMED),
        json("empty type", "{\"type\":\"\"}", "unknown interrupt type \"\" (known: "),
        json(
            "the CRD's name for the type",
            "{\"type\":\"reboot\"}",
            "unknown interrupt type \"reboot\" (known: node_restart, service_restart,"
                + " restart_all_services, no_op, script_interrupt)"),
        service("services is a string", "\"containerd\"", MALFORMED),
        service("a number", "[1]", MALFORMED),
        service("an option", "[\"--help\"]", "name \"--help\" is not allowed"),
        service("empty", "[\"\"]", "interrupt service name \"\" is not allowed"),
        service("a path", "[\"a/b\"]", "name \"a/b\" is not allowed"),
        service("a space", "[\"a b\"]", "name \"a b\" is not allowed"),
        service("a no-break space", "[\"a\\u00a0b\"]", "is not allowed"),
        service("a C1 control character", "[\"a\\u0085b\"]", "is not allowed"),
        service("a newline", "[\"ok\", \"a\\n\"]", "is not allowed"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refused")
  void isRefused(String rule, String data, String text, @TempDir Path directory)
      throws IOException {
    TestHost host = new TestHost(directory).hostProgram("systemctl", "").hostProgram("reboot", "");

    RunResult result = host.runArguments("interrupt", host.root.toString(), TestHost.COPY, data);

    assertEquals(1, result.exit());
    assertEquals(1, result.errors().size(), result.stderr());
    assertTrue(result.errors().getFirst().contains(text), result.stderr());
    assertFalse(host.exists(TestHost.STATE + "/interrupts"));
    assertEquals(List.of(), host.calls());
  }

  static Stream<Arguments> read() {
    return Stream.of(
        arguments(
            "node_restart", "eyJ0eXBlIjoibm9kZV9yZXN0YXJ0In0=", new InterruptRequest.NodeRestart()),
        arguments(
            "service_restart",
            "eyJ0eXBlIjoic2VydmljZV9yZXN0YXJ0Iiwic2VydmljZXMiOlsiY29udGFpbmVyZCIsImt1YmVsZXQiXX0=",
            new InterruptRequest.ServiceRestart(List.of("containerd", "kubelet"))),
        arguments(
            "restart_all_services",
            "eyJ0eXBlIjoicmVzdGFydF9hbGxfc2VydmljZXMifQ==",
            new InterruptRequest.RestartAllServices()),
        arguments("no_op", "eyJ0eXBlIjoibm9fb3AifQ==", new InterruptRequest.NoOp()),
        arguments(
            "script_interrupt",
            base64("{\"type\":\"script_interrupt\",\"other\":1}"),
            new InterruptRequest.ScriptInterrupt()),
        arguments(
            "services null",
            base64("{\"type\":\"service_restart\",\"services\":null}"),
            new InterruptRequest.ServiceRestart(List.of())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("read")
  void isRead(String rule, String data, InterruptRequest expected) throws AgentFailure {
    assertEquals(expected, InterruptRequest.parse(data));
  }

  private static Arguments json(String rule, String json, String text) {
    return arguments(rule, base64(json), text);
  }

  private static Arguments service(String rule, String services, String text) {
    return json(rule, "{\"type\":\"service_restart\",\"services\":" + services + "}", text);
  }

  private static String base64(String json) {
    return Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
  }
}
