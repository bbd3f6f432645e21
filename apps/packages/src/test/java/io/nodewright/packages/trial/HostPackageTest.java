package io.nodewright.packages.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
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

  @Test
  @Tag("slow")
  void twoPackagesCanBothChangeASettingThatTheyShare() throws IOException {
    Map<String, String> old = Map.of("sysctl.conf", "vm.swappiness = 11", "grub.conf", "iommu=pt");
    Map<String, String> next =
        Map.of("sysctl.conf", "vm.swappiness = 12", "grub.conf", "iommu=off");
    try (LibraryHost host = new LibraryHost("host")) {
      HostSnapshot before = host.snapshot();
      host.with("a", old).stage("config");
      LibraryHost.PackageCopy behind = host.with("b", old).stage("config");

      LibraryHost.PackageCopy first = host.with("a", next).stage("config").reboot();
      behind.assertRejected("test/a has set vm.swappiness differently");
      assertEquals(
          "12 ro iommu=off",
          host.read(SWAPPINESS) + " " + host.read("/proc/cmdline").replaceAll(" +", " "));

      host.with("b", next).stage("config").stage("uninstall");
      first.stage("uninstall");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void anUpgradeFromTheFirstVersionNeedsNoDrainAndCanBeUninstalled() throws IOException {
    try (LibraryHost host = new LibraryHost("host")) {
      HostSnapshot before = host.snapshot();
      host.with("host:1.0.0", "tuning", TUNED).stage("config").reboot();
      HostSnapshot installed = host.snapshot();

      assertEquals("live", host.with(TUNED).inspect("needs-interrupt"));
      LibraryHost.PackageCopy upgraded = host.with(TUNED).stage("upgrade").stage("config");
      assertEquals(List.of(), host.changesSince(installed));

      upgraded.stage("uninstall");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void vendorSyntaxTakesEffectAndIsUndone() throws IOException {
    String huge = "/sys/kernel/mm/transparent_hugepage/enabled";
    try (LibraryHost host = new LibraryHost("host")) {
      Files.createDirectories(host.file(huge).getParent());
      Files.writeString(host.file(huge), "always\n");
      HostSnapshot before = host.snapshot();
      LibraryHost.PackageCopy copy =
          host.with(
                  Map.of(
                      "sysctl.conf",
                      """
                      net.ipv4.conf.lo.arp_notify = "0"
                      net.ipv4.conf.*.arp_notify = 1
                      -net.ipv4.conf.all.arp_notify
                      net.ipv4.conf.lxc*.rp_filter = 0
                      net.ipv4.ip_local_reserved_ports =
                      net.core.netdev_max_backlog = 1234
                      """,
                      "sysfs.conf",
                      "kernel/mm/transparent_*/enabled = never\n-/sys/kernel/mm/none = 1",
                      "blacklist.conf",
                      "blacklist nouveau\noptions nouveau modeset=0\ninstall nouveau /bin/true",
                      "module_options.conf",
                      "options gpu Dwords=\"A=1; B=2\" flag"))
              .stage("config");

      List<String> values = new ArrayList<>();
      for (String device : List.of("all", "default", "lo")) {
        values.add(host.read("/proc/sys/net/ipv4/conf/" + device + "/arp_notify"));
      }
      assertEquals(List.of("0", "1", "0"), values);
      assertEquals("never", host.read(huge));
      assertEquals(
          "options gpu Dwords=\"A=1; B=2\"",
          host.read("/etc/modprobe.d/zz-nodewright-gpu.Dwords.conf"));
      Files.writeString(host.file(huge), "[always] never\n");
      assertEquals("drifted " + huge + " is always, not never", copy.inspect("recheck"));

      copy.stage("uninstall");
      Files.writeString(host.file(huge), "always\n");
      assertEquals(List.of(), host.changesSince(before));
    }
  }

  @Test
  void aSysctlThatWouldStopTheKubeletOrNotLastIsRejected() throws IOException {
    stub("tuned", "");
    stub("systemctl", "[[ $1 != is-enabled ]] || echo enabled");
    try (LibraryHost host = new LibraryHost("host", seed)) {
      Files.writeString(host.file("/etc/sysctl.conf"), "vm/swappiness=5\n");

      LibraryHost.PackageCopy panic =
          host.with(Map.of("sysctl.conf", "kernel.panic = 60", "grub.conf", "nosmt"));
      assertTrue(panic.inspect("needs-interrupt").startsWith("live"));
      panic.assertRejected("the kubelet requires kernel.panic = 10");
      host.with(Map.of("sysctl.conf", "vm.swappiness = 11"))
          .assertRejected("/etc/sysctl.conf sets vm.swappiness to 5 later in each boot");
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
