package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class InterruptFailureTest {

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = InterruptTest.installStubs(new TestHost(directory));
  }

  @Test
  @DisplayName("after the second command fails, the next run resumes with that command")
  void failsThenResumes() throws IOException {
    host.hostProgram("systemctl", "[[ $1 != restart || -e " + host.path("/mended") + " ]]");

    assertEquals(1, host.interrupt(InterruptTest.TWO_SERVICES).exit());
    assertEquals(List.of("service_restart_0.complete"), host.names(InterruptTest.MARKERS));
    host.write("/mended", "");
    assertEquals(0, host.interrupt(InterruptTest.TWO_SERVICES).exit());

    assertEquals(
        List.of(
            "systemctl daemon-reload",
            "systemctl restart a",
            "systemctl restart a",
            "systemctl restart b.service"),
        host.calls());
  }

  @Test
  @DisplayName("a systemctl that exists only in the container is not found")
  void notOnTheHost() throws IOException {
    Files.delete(host.path("/usr/bin/systemctl"));

    RunResult result = host.interrupt(InterruptTest.TWO_SERVICES);

    assertEquals(1, result.exit());
    assertEquals(1, result.errors().size());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains(
                "interrupt \"service_restart\": interrupt command \"systemctl\" was not found on"
                    + " the host (searched /usr/local/bin:/usr/bin:/bin)"),
        result.stderr());
    assertEquals(List.of(), host.names(InterruptTest.MARKERS));
  }

  @Test
  @DisplayName("a missing unit is named in the ERROR line and the termination log")
  void noSuchUnit() throws IOException {
    host.hostProgram(
        "systemctl", "[[ $2 != ghost ]] || { echo \"Unit $2.service not found.\" >&2; exit 5; }");
    Files.writeString(host.container.terminationLog(), "");

    RunResult result =
        host.interrupt("{\"type\":\"service_restart\",\"services\":[\"ghost\",\"b\"]}");

    assertEquals(1, result.exit());
    assertEquals(List.of("service_restart_0.complete"), host.names(InterruptTest.MARKERS));
    assertEquals(List.of("systemctl daemon-reload", "systemctl restart ghost"), host.calls());
    String log = host.names(InterruptTest.LOGS).getFirst();
    assertEquals("Unit ghost.service not found.\n", host.read(InterruptTest.LOGS + "/" + log));
    assertTrue(result.stderr().contains("\nUnit ghost.service not found.\n"), result.stderr());
    String cause =
        "interrupt \"service_restart\": command failed%s stage=\"interrupt\""
            + " command=\"systemctl restart ghost\" unit=\"ghost\" exit_code=\"5\" log=\""
            + InterruptTest.LOGS
            + "/"
            + log
            + "\"";
    assertEquals(1, result.errors().size());
    assertTrue(result.errors().getFirst().contains(cause.formatted("\"")), result.stderr());
    assertEquals(cause.formatted(""), Files.readString(host.container.terminationLog()));
  }

  @Test
  @DisplayName("a command that is not a valid executable fails the run")
  void noProgram() throws IOException {
    Files.writeString(host.path("/usr/bin/systemctl"), "text\n");

    RunResult result = host.interrupt(InterruptTest.TWO_SERVICES);

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains(
                "cannot execute \"systemctl daemon-reload\": no \"#!\" line and not a program"),
        result.stderr());
  }

  @Test
  @DisplayName("no command runs if the log cannot be created")
  void noLog() throws IOException {
    host.write("/var/log", "a file");

    RunResult result = host.interrupt(InterruptTest.TWO_SERVICES);

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("log: cannot be created for interrupt \"service_restart\""),
        result.stderr());
    assertEquals(List.of(), host.calls());
  }

  @Test
  @DisplayName("no command runs if a marker is a symlink")
  void linkedMarker() throws IOException {
    host.write("/elsewhere", "");
    Files.createDirectories(host.path(InterruptTest.MARKERS));
    Files.createSymbolicLink(
        host.path(InterruptTest.MARKERS + "/service_restart_0.complete"), Path.of("/elsewhere"));

    RunResult result = host.interrupt(InterruptTest.TWO_SERVICES);

    assertEquals(1, result.exit());
    assertTrue(result.errors().getFirst().contains("is a symbolic link"), result.stderr());
    assertEquals(List.of(), host.calls());
  }

  @Test
  @DisplayName("after a stop signal, the current command is recorded and no later one starts")
  void stopped() throws IOException {
    ByteArrayOutputStream stdout =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] bytes, int from, int count) {
            super.write(bytes, from, count);
            if (toString(StandardCharsets.UTF_8).endsWith("told\n")) {
              host.stop.raise();
            }
          }
        };
    String[] arguments = {
      "interrupt", host.root.toString(), TestHost.COPY, TestHost.base64(InterruptTest.TWO_SERVICES)
    };

    RunResult result = host.run(stdout, arguments);

    assertEquals(1, result.exit());
    assertTrue(
        result
            .errors()
            .getFirst()
            .contains("stopped by a signal before interrupt command \"systemctl restart a\""),
        result.stderr());
    assertEquals(List.of("service_restart_0.complete"), host.names(InterruptTest.MARKERS));
    assertEquals(List.of("systemctl daemon-reload"), host.calls());
  }

  @Test
  void onlyAnOptionalUnitMayBeMissing() throws IOException {
    host.hostProgram("systemctl", "[[ $1 != restart ]] || exit 5");
    host.env.put("NODEWRIGHT_OPTIONAL_UNITS", "x a");

    assertEquals(1, host.interrupt(InterruptTest.TWO_SERVICES).exit());

    assertEquals("systemctl restart b.service", host.calls().getLast());
  }
}
