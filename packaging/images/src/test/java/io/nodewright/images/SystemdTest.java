package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the agent image against real systemd. The checks are in `src/test/systemd/scenario.sh`.
@Tag("slow")
class SystemdTest {

  private static String output = "";

  @BeforeAll
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  static void runScenario(@TempDir Path folder) throws IOException {
    SystemdMachine machine = new SystemdMachine(folder);
    machine.install(List.of());
    output = machine.run("systemd");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service_restart_applies_the_dropin",
        "missing_unit_fails",
        "restart_all_services_applies_sysctls",
        "restart_all_services_without_procps",
        "replaced_file_keeps_its_acl",
        "noexec_is_named",
        "reboot_happens_once"
      })
  void passes(String check) {
    assertTrue(output.lines().anyMatch(("PASS " + check)::equals), output);
  }
}
