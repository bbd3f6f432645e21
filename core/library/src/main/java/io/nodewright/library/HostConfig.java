package io.nodewright.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the `configMap` of the package `host` does, as far as that is certain without a host.
public record HostConfig(Map<String, String> files) {
  public static final String IMAGE = Catalog.REGISTRY + "host";

  /// The kernel may grant these, or give them back, only at boot. A wildcard outside `net` may
  /// match one.
  private static final String BOOT_SYSCTLS =
      ".*(hugepages|_disabled|ptrace_scope).*|-?(?!-|net)[^=]*[*?\\[].*";

  private static final String BOOT_SYSFS = ".*(hugepages|(kernel/mm|node)/.*[*?\\[]).*";

  /// The kernel takes these several times.
  private static final String REPEATED_ARGUMENTS =
      "acpi_osi|bond|cgroup_(dis|en)able|console|(.*[.])?dyndbg|ifname|ip|memmap|modprobe[.]blacklist|nameserver|pci|rd[.].*|systemd[.](mask|setenv|wants)|video|vlan";

  private static final Pattern OPTION = Pattern.compile(" ([^ =]++) ?= ?(\"[^\"]*+\"|[^ ]++)");
  private static final Pattern LIMIT = Pattern.compile("(.*[a-z])[ :=]++([^ :=]++)");

  private static final Pattern SECOND_SYSCTL =
      Pattern.compile(" (vm|net|fs|kernel|user|dev)[./][^ =]++ ?=");

  static final Map<String, String> KUBELET_SYSCTLS =
      Map.of(
          "vm.overcommit_memory",
          "1",
          "vm.panic_on_oom",
          "0",
          "kernel.panic",
          "10",
          "kernel.panic_on_oops",
          "1",
          "kernel.keys.root_maxkeys",
          "1000000",
          "kernel.keys.root_maxbytes",
          "25000000");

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
      case "sysfs.conf" -> matching(key, BOOT_SYSFS).equals(before.matching(key, BOOT_SYSFS));
      case "grub.conf", "blacklist.conf", "module_options.conf", "mirrors.conf" ->
          lines(key).equals(before.lines(key));
      case "files.conf" ->
          Stream.of(this, before)
              .allMatch(each -> each.matching("files.conf", ".* restart=.*").isEmpty());
      default -> false;
    };
  }

  /// Sysctls that are well formed, but that no host will take as they are meant.
  public List<String> doubtfulSysctls() {
    List<String> found = new ArrayList<>();
    pairs(
        "sysctl.conf",
        " ?= ?",
        (name, value) -> {
          String required = KUBELET_SYSCTLS.getOrDefault(name.replace('/', '.'), value);
          if (SECOND_SYSCTL.matcher(value).find()) {
            found.add(
                "sysctl.conf: the line of %s has a second setting; in YAML, write | in place of >"
                    .formatted(name));
          } else if (!required.equals(value)) {
            found.add(
                "sysctl.conf: the kubelet requires %s = %s; remove the line"
                    .formatted(name, required));
          }
        });
    return found;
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
    pairs("files.conf", " ", (path, rest) -> all.put(path, file(rest)));
    files.keySet().stream()
        .filter(key -> key.startsWith("unit_"))
        .forEach(key -> all.put(key, text(key).stripTrailing()));
    pairs(
        "mirrors.conf",
        " ",
        (registry, urls) -> all.put("the mirrors of " + registry, urls.split(" ca=", 2)[0]));
    Stream.concat(
            matching("module_options.conf", "[^ ]+ .*=.*").stream(),
            matching("blacklist.conf", "options .*").stream())
        .forEach(line -> moduleOptions(line.replaceFirst("^options ", ""), all));
    lines("ulimit.conf").stream()
        .map(LIMIT::matcher)
        .filter(Matcher::matches)
        .forEach(
            limit ->
                all.put(
                    "limit " + limit.group(1),
                    limit.group(2).replaceFirst("infinity|^-1$", "unlimited")));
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

  /// The content and mode that a line of `files.conf` gives its path. Only a host can compare
  /// owners.
  private String file(String settings) {
    String[] words = settings.replaceFirst(" restart=.*", "").split(" ", -1);
    return (words.length > 1 ? words[1].replaceFirst("^0", "") : "-") + " " + text(words[0]);
  }

  private static void moduleOptions(String line, Map<String, String> all) {
    String module = line.split(" ", 2)[0];
    OPTION
        .matcher(line)
        .results()
        .forEach(
            each ->
                all.put(
                    "module option " + (module + "." + each.group(1)).replace('-', '_'),
                    each.group(2)));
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
