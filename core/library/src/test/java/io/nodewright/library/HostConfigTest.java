package io.nodewright.library;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostConfigTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      sysctl.conf  | vm.swappiness=1           | vm.swappiness=2                | true
      sysctl.conf  | ''                        | -net.ipv4.conf.*.rp_filter = 1 | true
      sysctl.conf  | ''                        | vm.nr_hugepages=9              | false
      sysctl.conf  | ''                        | vm.nr_*=9                      | false
      sysctl.conf  | kernel.modules_disabled=1 | ''                             | false
      modules.conf | ''                        | nbd                            | true
      modules.conf | nbd                       | ''                             | false
      files.conf   | /a file_a                 | /b file_a                      | true
      files.conf   | /a file_a restart=b       | ''                             | false
      sysfs.conf   | ''                        | kernel/mm/ksm/run = 1          | true
      sysfs.conf   | ''                        | kernel/mm/hugepages/a/nr_* = 1 | false
      grub.conf    | nosmt                     | nosmt # why                    | true
      grub.conf    | nosmt                     | nosmt                          | true
      grub.conf    | nosmt                     | ''                             | false
      """)
  void liveEdits(String key, String before, String after, boolean live) {
    assertEquals(live, config(key, after).liveAfter(config(key, before)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      sysctl.conf | vm.swappiness=1 | -vm/swappiness = 2          | sysctl vm.swappiness
      sysctl.conf | vm.swappiness=1 | vm.swappiness = "1" # same | ''
      sysfs.conf  | /sys/a/b=1      | a/b=2                       | /sys/a/b
      grub.conf   | quiet iommu=pt  | iommu=off quiet             | kernel argument iommu
      grub.conf   | console=tty0    | console=ttyS0               | ''
      files.conf  | /x file_a 0640  | /x file_a                   | /x
      files.conf  | /x file_a 0644  | /x file_a 644 restart=b     | ''
      unit_a.path | [Path]          | [Unit]                      | unit_a.path
      ulimit.conf | nofile: 1024    | nofile = 2048               | limit nofile
      module_options.conf | a-b x=1 y=2 | options a_b y = 3 x=1   | module option a_b.y
      units.conf  | tuned masked    | tuned.service enabled       | unit tuned
      """)
  void conflicts(String key, String one, String other, String setting) {
    assertEquals(setting, String.join(", ", config(key, one).conflicts(config(key, other))));
  }

  @ParameterizedTest
  @CsvSource({
    "vm.overcommit_memory = 2, 1",
    "vm.overcommit_memory = 1, 0",
    "vm.dirty_ratio = 5 vm.swappiness = 10, 1",
    "kernel.core_pattern = |/bin/dump --pid=%p, 0"
  })
  void doubtfulSysctls(String line, int count) {
    assertEquals(count, config("sysctl.conf", line).doubtfulSysctls().size());
  }

  @Test
  void modulesAndFilesConflictAcrossKeys() {
    HostConfig one =
        new HostConfig(
            Map.of("modules.conf", "a-b", "files.conf", "/x file_a\n/y file_a", "file_a", "1"));
    HostConfig other =
        new HostConfig(
            Map.of(
                "blacklist.conf",
                "blacklist a_b",
                "files.conf",
                "/x file_a\n/y file_b",
                "file_a",
                "2",
                "file_b",
                "1"));
    assertEquals(List.of("/x", "module a_b"), one.conflicts(other));
  }

  private static HostConfig config(String key, String text) {
    return new HostConfig(Map.of(key, text));
  }

  @Test
  void warnsAboutEachSysctlThatTheHostReservesForTheKubelet() throws IOException {
    String version = Catalog.resolve(HostConfig.IMAGE).version();
    String script =
        Files.readString(Path.of("../../library/host", version, "skyhook_dir/lib/sysctl.sh"));
    String declared = script.replaceFirst("(?s).*KUBELET_SYSCTLS=\\((.*?)\\).*", "$1");
    assertEquals(
        Pattern.compile("\\[(\\S+)]=(\\d+)")
            .matcher(declared)
            .results()
            .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2))),
        HostConfig.KUBELET_SYSCTLS);
  }
}
