package io.nodewright.systemtest.rollout;

import java.util.HashMap;
import java.util.Map;

/// A package whose steps succeed immediately, for tests that do not depend on what the steps do.
final class TrivialPackage {
  private static final String STEP =
      "[{\"name\":\"a\",\"path\":\"a.sh\",\"arguments\":[],\"returncodes\":[0],\"on_host\":true,"
          + "\"idempotence\":true,\"upgrade_step\":false}]";

  private TrivialPackage() {}

  /// The file contents, keyed by path relative to the package directory.
  static Map<String, String> files() {
    return files("1.0.0", "#!/bin/bash\nexit 0\n");
  }

  /// The files of a package whose steps all run `script` on the host.
  static Map<String, String> files(String version, String script) {
    return Map.of(
        "config.json",
        """
        {"schema_version":"v1","package_name":"pkg","package_version":"%s","expected_config_files":[],
         "modes":{"apply":%s,"apply-check":%s,"config":%s,"config-check":%s}}
        """
            .formatted(version, STEP, STEP, STEP, STEP),
        "skyhook_dir/a.sh",
        script);
  }

  /// As [#files(String, String)] for version 1.0.0, with steps that run `uninstall`.
  static Map<String, String> withUninstall(String script, String uninstall) {
    Map<String, String> files = new HashMap<>(files("1.0.0", script));
    String modes =
        "\"uninstall\":%1$s,\"uninstall-check\":%1$s,".formatted(STEP.replace("a.sh", "u.sh"));
    files.computeIfPresent(
        "config.json", (_, json) -> json.replace("\"apply\":", modes + "\"apply\":"));
    files.put("skyhook_dir/u.sh", uninstall);
    return files;
  }
}
