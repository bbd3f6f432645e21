package io.nodewright.library;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// What the `configMap` of the package `host` does, as far as that is certain without a host.
public record HostConfig(Map<String, String> files) {
  public static final String IMAGE = Catalog.REGISTRY + "host";

  /// The kernel may grant these, or give them back, only at boot. A wildcard outside `net` may
  /// match one.
  private static final String BOOT_SYSCTLS =
      ".*(hugepages|_disabled|ptrace_scope).*|-?(?!-|net)[^=]*[*?\\[].*";

  /// The kernel takes these several times.
  private static final String REPEATED_ARGUMENTS =
      "acpi_osi|bond|cgroup_(dis|en)able|console|(.*[.])?dyndbg|ifname|ip|memmap|modprobe[.]blacklist|nameserver|pci|rd[.].*|systemd[.](mask|setenv|wants)|video|vlan";

  public HostConfig {
    files = Map.copyOf(files);
  }

  /// Whether a host on which `before` is in effect can take this config without a drain.
  public boolean liveAfter(HostConfig before) {
    return Stream.concat(files.keySet().stream(), before.files.keySet().stream())
        .allMatch(
            key -> Objects.equals(files.get(key), before.files.get(key)) || liveEdit(key, before));
  }

  private boolean liveEdit(String key, HostConfig before) {
    return switch (key.startsWith("file_") ? "files.conf" : key) {
      case "ulimit.conf", "units.conf", "revert-after" -> true;
      case "modules.conf" -> lines(key).containsAll(before.lines(key));
      case "sysctl.conf" -> matching(key, BOOT_SYSCTLS).equals(before.matching(key, BOOT_SYSCTLS));
      case "files.conf" ->
          Stream.of(this, before)
              .allMatch(each -> each.matching("files.conf", ".* restart=.*").isEmpty());
      default -> false;
    };
  }

  /// Whether this package takes over the settings of another.
  public boolean replaces(String nodeWright, String name) {
    return lines("replaces").contains(nodeWright + "/" + name);
  }

  /// The settings to which both give different values, such as `sysctl vm.swappiness`.
  public List<String> conflicts(HostConfig other) {
    Map<String, String> theirs = other.settings();
    return settings().entrySet().stream()
        .filter(
            each -> !theirs.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private SortedMap<String, String> settings() {
    SortedMap<String, String> all = new TreeMap<>();
    pairs(
        "sysctl.conf",
        " ?= ?",
        (name, value) -> all.put("sysctl " + name.replace('/', '.'), value));
    pairs(
        "sysfs.conf",
        " ?= ?",
        (path, value) -> all.put("/sys/" + path.replaceFirst("^/sys/", ""), value));
    pairs(
        "units.conf",
        " ",
        (unit, state) -> all.put("unit " + unit.replaceFirst("[.]service$", ""), state));
    pairs("files.conf", " ", (path, rest) -> all.put(path, text(rest.split(" ", 2)[0])));
    lines("modules.conf").forEach(name -> all.put("module " + name.replace('-', '_'), "loaded"));
    matching("blacklist.conf", "(blacklist )?[^ ]+")
        .forEach(
            line ->
                all.put(
                    "module " + line.replace("blacklist ", "").replace('-', '_'), "blacklisted"));
    lines("grub.conf").stream()
        .flatMap(line -> Stream.of(line.replaceAll(" ?= ?", "=").split(" ", -1)))
        .distinct()
        .forEach(
            argument -> {
              String name = argument.split("=", 2)[0].replace('-', '_');
              if (!name.matches(REPEATED_ARGUMENTS)) {
                all.merge(
                    "kernel argument " + name, argument.substring(name.length()), String::concat);
              }
            });
    return all;
  }

  private void pairs(String key, String separator, BiConsumer<String, String> action) {
    for (String line : lines(key)) {
      String[] parts = line.replaceFirst("^-", "").split(separator, 2);
      if (parts.length == 2) {
        action.accept(parts[0], parts[1].replaceFirst("^([\"'])(.*)\\1$", "$2"));
      }
    }
  }

  private List<String> matching(String key, String pattern) {
    return lines(key).stream().filter(line -> line.matches(pattern)).toList();
  }

  private List<String> lines(String key) {
    return text(key)
        .lines()
        .map(ConfigValidator::statement)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private String text(String key) {
    return files.getOrDefault(key, "").replaceFirst("^\uFEFF", "").replace("\r\n", "\n");
  }
}
