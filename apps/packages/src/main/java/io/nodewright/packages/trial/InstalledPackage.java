package io.nodewright.packages.trial;

import io.nodewright.agent.json.JsonStrings;
import io.nodewright.packages.ConfinedTree;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// A package on the disposable host, laid out as the operator's copy container would leave it.
record InstalledPackage(Path host, PackageFolder source) {

  /// The root of the agent's state on the host.
  static final String STATE = "/var/lib/skyhook";

  static final String LOGS = "/var/log/skyhook";
  private static final String NODEWRIGHT = "trial";

  /// The host path of the package directory.
  String copy() {
    return "%s/%s/%s-%s-trial-1".formatted(STATE, NODEWRIGHT, key(), version());
  }

  private String key() {
    return source.config().name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  private String version() {
    return source.config().version();
  }

  /// Copies the package, and adds the node metadata and ConfigMap files that the operator would
  /// mount.
  void install(Map<String, String> config, Map<String, String> labels) throws IOException {
    source.contents().copyTo(new ConfinedTree(host), copy().substring(1));
    write("node-metadata/labels.json", json(labels));
    write("node-metadata/annotations.json", "{}");
    write(
        "node-metadata/packages.json",
        "{\"agentVersion\":\"trial\",\"packages\":{%s:{\"name\":%s,\"version\":%s}}}"
            .formatted(quoted(key()), quoted(key()), quoted(version())));
    configure(config);
  }

  /// Writes the ConfigMap entries as files.
  void configure(Map<String, String> config) throws IOException {
    new ConfinedTree(host).directory(copy().substring(1) + "/configmaps", 0755);
    for (var key : config.entrySet()) {
      write("configmaps/" + key.getKey(), key.getValue());
    }
  }

  /// The expected config keys that neither `config` nor the package itself provides.
  List<String> missing(Map<String, String> config) {
    List<String> missing = new ArrayList<>();
    for (String key : source.config().expectedConfigFiles()) {
      Path baked = source.folder().resolve("configmaps").resolve(key);
      if (!config.containsKey(key) && !Files.exists(baked)) {
        missing.add(key);
      }
    }
    return missing;
  }

  /// Whether the package's `root_dir` contains this file, so that the agent copies it to the host.
  boolean isInRootDir(String path) {
    return Files.isRegularFile(source.folder().resolve("root_dir").resolve(path.substring(1)));
  }

  /// The package's variables plus those that the operator sets for the agent.
  Map<String, String> environment(Map<String, String> ofPackage, String generation) {
    Map<String, String> all = new TreeMap<>(ofPackage);
    all.putIfAbsent("LANG", "C.UTF-8"); // as in the agent image
    all.putIfAbsent("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    all.put(
        "SKYHOOK_RESOURCE_ID",
        "%s-trial-%s_%s_%s".formatted(NODEWRIGHT, generation, key(), version()));
    all.put("SKYHOOK_ROOT_DIR", STATE + "/" + NODEWRIGHT);
    all.put("SKYHOOK_LOG_DIR", LOGS + "/" + NODEWRIGHT);
    all.put("SKYHOOK_NODE_ORDER", "0");
    all.put("COPY_RESOLV", "false");
    return all;
  }

  private void write(String path, String text) throws IOException {
    Files.writeString(new ConfinedTree(host).clear(copy().substring(1) + "/" + path), text);
  }

  private static String json(Map<String, String> map) {
    List<String> members = new ArrayList<>();
    map.forEach((name, value) -> members.add(quoted(name) + ":" + quoted(value)));
    return "{" + String.join(",", members) + "}";
  }

  private static String quoted(String text) {
    return JsonStrings.quote(text);
  }
}
