package io.nodewright.packages.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The library's `host` package. `LibraryGuestTest` covers what needs a real kernel, GRUB or
/// systemd.
@Tag("sandbox")
@ExtendWith(UserNamespaces.class)
class HostPackageTest {
  private static final String SWAPPINESS = "/proc/sys/vm/swappiness";
  private static final Map<String, String> TUNED =
      Map.of(
          "sysctl.conf",
          "vm.swappiness = 11",
          "grub.conf",
          "iommu=pt",
          "ulimit.conf",
          "memlock: 128",
          "files.conf",
          "/etc/hosts file_a 0600\n/etc/new/deep/a file_a",
          "file_a",
          "a\n",
          "service_cron.conf",
          "[Service]\nNice=1");

  @TempDir Path seed;

  private void stub(String command, String script) throws IOException {
    Path file = Files.createDirectories(seed.resolve("usr/local/sbin")).resolve(command);
    Files.writeString(file, "#!/bin/bash\n" + script);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void removingTheKeysRestoresTheHostAndNeedsARebootOnlyForTheKernelArgument() throws IOException {
    try (LibraryHost host = new LibraryHost("host")) {
      HostSnapshot before = host.snapshot();
      assertEquals(
          "interrupt the running kernel lacks iommu=pt",
          host.with(TUNED).inspect("needs-interrupt"));
      assertEquals(List.of(), host.changesSince(before));
      assertEquals("clean", host.with(TUNED).stage("config").reboot().inspect("recheck"));
      assertEquals("11", host.read(SWAPPINESS));
      assertTrue(
          host.read("/etc/security/limits.d/zz-nodewright-test_tuning.conf")
              .endsWith("* - memlock 128\nroot - memlock 128"));
      assertEquals("live", host.with(Map.of("grub.conf", "iommu=pt")).inspect("needs-interrupt"));
      assertEquals(
          "interrupt the running kernel still has iommu=pt",
          host.with(Map.of()).stage("config").inspect("needs-interrupt"));
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void ordinaryVariationsOfTheConfigChangeNothing() throws IOException {
    try (LibraryHost host = new LibraryHost("host")) {
      host.with(TUNED).stage("config");
      HostSnapshot before = host.snapshot();
      host.with(
              Map.of(
                  "sysctl.conf",
                  "\uFEFF; why\r\n\r\n\tvm/swappiness=11  # because\r\n",
                  "grub.conf",
                  " iommu = pt\r\niommu=pt",
                  "ulimit.conf",
                  "memlock\u00A0= 128",
                  "files.conf",
                  "/etc/new/deep/a   file_a\r/etc/hosts file_a 600",
                  "file_a",
                  "\uFEFFa\r\n",
                  "service_cron.conf",
                  "\uFEFF[Service]\r\nNice=1\r\n"))
          .stage("config");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void valuesStayText() throws IOException {
    String text = "|/bin/x $(touch /etc/a) `touch /etc/b` * \\n %p 'é\"";
    try (LibraryHost host = new LibraryHost("host")) {
      HostSnapshot before = host.snapshot();
      LibraryHost.PackageCopy copy =
          host.with(
                  Map.of(
                      "sysctl.conf",
                      "kernel.core_pattern = " + text,
                      "grub.conf",
                      "memmap=4G$PATH;reboot"))
              .stage("config")
              .reboot();
      assertEquals(text, host.read("/proc/sys/kernel/core_pattern"));
      assertTrue(host.read("/proc/cmdline").endsWith(" memmap=4G$PATH;reboot"));
      copy.stage("uninstall");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void badConfigNeitherDrainsNorChangesTheHost() throws IOException {
    try (LibraryHost host = new LibraryHost("host")) {
      Files.delete(host.file("/boot/grub/grub.cfg"));
      HostSnapshot before = host.snapshot();
      LibraryHost.PackageCopy typo =
          host.with(Map.of("sysctl.conf", "vm.swappiness = 11\nvm.swapiness = 1"));
      assertTrue(typo.inspect("needs-interrupt").startsWith("live"));
      typo.assertRejected("sysctl.conf, line 2: this kernel has no setting vm.swapiness");
      host.with(Map.of("sysctl.conf", "vm.swappiness = low"))
          .assertRejected("line 1: vm.swappiness takes a number");
      host.with(Map.of("grub.conf", "\na=`b`"))
          .assertRejected("grub.conf, line 2: \"a=`b`\" is not valid");
      host.with(Map.of("units.conf", "kubelet masked")).assertRejected("would take the node down");
      host.with(Map.of("files.conf", "/etc/a file_a 0644 nosuch:root", "file_a", ""))
          .assertRejected("has no user nosuch");
      host.with(TUNED).assertRejected("kernel arguments are not supported on this host");
      host.with(Map.of("ulimit.conf", "nofile: 99999999999"))
          .assertRejected("nofile exceeds fs.nr_open");
      LibraryHost.PackageCopy applied =
          host.with(Map.of("files.conf", "/etc/a file_a", "file_a", "")).stage("config");
      Files.delete(host.file("/etc/a"));
      Files.createDirectory(host.file("/etc/a"));
      assertTrue(applied.inspect("needs-interrupt").startsWith("live"));
      Files.delete(host.file("/etc/a"));
      typo.stage("uninstall");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void packagesShareAnEqualSettingAndCannotFightOverADifferentOne() throws IOException {
    Map<String, String> eleven = Map.of("sysctl.conf", "vm.swappiness = 11");
    try (LibraryHost host = new LibraryHost("host")) {
      HostSnapshot before = host.snapshot();
      LibraryHost.PackageCopy first = host.with("first", eleven).stage("config");
      host.with("second", eleven).stage("config");
      first.stage("uninstall");
      assertEquals("11", host.read(SWAPPINESS));
      host.with("third", Map.of("sysctl.conf", "vm.swappiness = 12"))
          .assertRejected("test/second has set vm.swappiness differently");
      LibraryHost.PackageCopy third =
          host.with("third", Map.of("sysctl.conf", "vm.swappiness = 12", "replaces", "test/second"))
              .stage("config");
      assertEquals("12", host.read(SWAPPINESS));
      third.stage("uninstall");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  /// Debian lacks grubby, so this uses a stub. As in the real tool, `--args` replaces kernel
  /// arguments of the same name.
  @Test
  void grubbyGetsTheReplacedArgumentsBack() throws IOException {
    stub(
        "grubby",
"""
for flag; do
  for word in ${flag#*=}; do
    case $flag in
      --info=*) echo "args=\\"$(xargs </boot/args)\\"" ;;
      --remove-args=*) sed -i "/^$word$/d" /boot/args ;;
      --args=*) sed -i "/^${word%%=*}=/d" /boot/args ;;
    esac
  done
  [[ $flag != --args=* ]] || printf '%s\\n' ${flag#*=} >>/boot/args
done
""");
    try (LibraryHost host = new LibraryHost("host", seed)) {
      Files.delete(host.file("/boot/grub/grub.cfg"));
      Files.writeString(host.file("/boot/args"), "ro\nconsole=tty0\niommu=off\n");
      LibraryHost.PackageCopy copy =
          host.with(Map.of("grub.conf", "console=ttyS0 iommu=pt")).stage("config");
      assertEquals("ro\nconsole=tty0\nconsole=ttyS0\niommu=pt", host.read("/boot/args"));
      copy.stage("uninstall");
      assertEquals("ro\nconsole=tty0\niommu=off", host.read("/boot/args"));
    }
  }

  @Test
  @Tag("slow")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aKillAtAnyWriteLosesNeitherAnOriginalNorAReboot() throws IOException {
    stub(
        "sync",
        "[ -s /run/countdown ] || exit 0\nsed -i 1d /run/countdown\n[ -s /run/countdown ] || kill -KILL 0\n");
    try (LibraryHost host = new LibraryHost("host", seed)) {
      HostSnapshot before = host.snapshot();
      int writes = 0;
      for (boolean killed = true; killed; ) {
        String countdown = "\n".repeat(++writes);
        LibraryHost.PackageCopy copy = host.with(TUNED);
        Files.writeString(host.file("/run/countdown"), countdown);
        killed = copy.run("config").code() != 0;
        Files.delete(host.file("/run/countdown"));
        assertEquals(
            "drifted the running kernel lacks iommu=pt",
            copy.stage("config").inspect("recheck"),
            "write " + writes);
        Files.writeString(host.file("/run/countdown"), countdown);
        killed |= copy.run("uninstall").code() != 0;
        Files.delete(host.file("/run/countdown"));
        copy.stage("uninstall");
        assertEquals(List.of(), host.changesSince(before), "write " + writes);
      }
      assertTrue(writes > 30, "only " + writes + " writes");
    }
  }
}
