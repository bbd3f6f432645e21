package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// Runs the standard library from the agent image, in a guest that boots through GRUB. The checks
/// are in `src/test/grub`.
@Tag("slow")
class LibraryGuestTest {
  static final List<String> CHECKS =
      List.of(
          "sysctls_modules_files_and_units_need_no_reboot",
          "drift_in_the_running_system_is_found_and_repaired",
          "an_edit_restarts_an_own_unit",
          "a_value_that_the_kernel_rejects_undoes_the_edit",
          "removing_keys_restores_the_running_system",
          "what_the_host_cannot_take_is_rejected_first",
          "a_revert_before_the_reboot_needs_none",
          "a_service_restart_satisfies_a_drop_in",
          "a_kernel_argument_asks_for_a_reboot",
          "it_is_in_effect_after_exactly_one_reboot",
          "an_upgrade_from_1_0_0_needs_no_drain",
          "its_removal_asks_for_a_reboot",
          "it_is_gone_after_exactly_one_reboot",
          "late_modules_generated_config_and_sysfs_survive_it",
          "uninstalling_restores_etc",
          "a_change_that_stops_containerd_is_reverted_once",
          "an_outage_is_not_blamed_on_a_change_that_awaits_its_restart",
          "an_update_that_needs_no_reboot_causes_none",
          "an_update_that_needs_a_reboot_asks_for_one",
          "it_causes_exactly_one_reboot",
          "a_blacklist_reaches_the_initramfs",
          "only_the_trial_entry_gets_new_arguments_and_a_new_initramfs",
          "they_become_permanent_without_a_further_stage",
          "a_trial_boot_panics",
          "the_next_boot_has_neither_its_arguments_nor_its_module_settings",
          "a_kernel_without_an_initramfs_does_not_become_the_default",
          "a_new_kernel_panics",
          "the_host_returns_to_its_old_kernel_and_does_not_try_again",
          "a_good_kernel_shares_its_trial_with_an_argument",
          "both_become_permanent");

  private static String output = "";

  @BeforeAll
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  static void runScenario(@TempDir Path folder) throws IOException {
    output = run(folder, CHECKS);
  }

  /// Boots a new guest, and returns the output of these checks.
  static String run(Path folder, List<String> checks) throws IOException {
    SystemdMachine machine = new SystemdMachine(folder);
    machine.install(
        List.of(
            "apt",
            "containerd",
            "dpkg",
            "grub-pc-bin",
            "grub2-common",
            "gzip",
            "initramfs-tools",
            "libc-bin",
            "linux-image-cloud-amd64",
            "perl-base"));
    Files.write(machine.root().resolve("checks"), checks);
    return machine.run("grub");
  }

  @ParameterizedTest
  @FieldSource("CHECKS")
  void passes(String check) {
    assertTrue(output.lines().anyMatch(("PASS " + check)::equals), output);
  }
}
