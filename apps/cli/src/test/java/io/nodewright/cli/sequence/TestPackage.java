package io.nodewright.cli.sequence;

import io.nodewright.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The package that sequences roll out. It keeps its files in one directory on the host, and each
/// step appends that directory's content to a journal.
final class TestPackage {
  static final String NAME = "app";
  static final String IMAGE = "nodewright.local/app";
  static final String DIRECTORY = "/etc/app";
  static final String JOURNAL = "/var/log/app-steps";

  /// The file with the last version whose `apply` or `upgrade` succeeded.
  static final String VERSION = "version";

  /// The file that a failing upgrade damages.
  static final String PAYLOAD = "payload";

  /// Config keys with this prefix declare a reboot.
  static final String KERNEL_KEYS = "kernel.";

  /// Config keys with this prefix declare a restart of [#CONFIG_SERVICE].
  static final String SERVICE_KEYS = "service.";

  static final String CONFIG_SERVICE = "cron";

  /// The service that the package's own interrupt restarts.
  static final String PACKAGE_SERVICE = "rsyslog";

  private static final List<String> STAGES =
      List.of("apply", "upgrade", "config", "post-interrupt", "uninstall");
  private static final String SCRIPT =
      """
      #!/bin/sh
      mode=$1 version=$2 status=0
      install() {
        mkdir -p /etc/app
        echo "$version" >/etc/app/payload
        echo "$version" >/etc/app/version
      }
      case $mode:$version in
        upgrade:*.1.0)
          mkdir -p /etc/app
          echo damaged >/etc/app/payload
          status=1 ;;
        apply:* | upgrade:*) install ;;
        config:*)
          mkdir -p /etc/app
          rm -f /etc/app/*.*
          for file in "$SKYHOOK_DIR"/configmaps/*; do
            echo "$(cat "$file")" >"/etc/app/${file##*/}"
          done ;;
        uninstall:*)
          # One version does not know how to remove another.
          if [ ! -e /etc/app/version ] || [ "$(cat /etc/app/version)" = "$version" ]; then
            rm -rf /etc/app
          fi ;;
      esac
      calls=$(cat /var/log/systemctl.log 2>/dev/null | wc -l)
      files=$(cd /etc/app 2>/dev/null && grep -H . -- *)
      echo "$mode" "$version" "$(cat /proc/sys/kernel/random/boot_id)" "$calls" $files >>/var/log/app-steps
      exit $status
      """;

  private TestPackage() {}

  /// Adds an image for every version that a sequence can reach.
  static void addImages(Sandbox sandbox) throws IOException {
    for (int major = 1; major <= SequenceGenerator.ACTIONS + 2; major++) {
      addImage(sandbox, new PackageVersion(major, false));
      addImage(sandbox, new PackageVersion(major, true));
    }
  }

  private static void addImage(Sandbox sandbox, PackageVersion version) throws IOException {
    Path source = sandbox.folder().resolve("packages").resolve(version.toString());
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("step.sh"), SCRIPT);
    String modes =
        STAGES.stream()
            .flatMap(stage -> Stream.of(stage, stage + "-check"))
            .map(mode -> steps(mode, version))
            .collect(Collectors.joining(","));
    Files.writeString(
        source.resolve("config.json"),
        """
        {"schema_version": "v1", "package_name": "app", "package_version": "%s",
         "expected_config_files": [], "modes": {%s}}
        """
            .formatted(version, modes));
    sandbox.images().addPackage(IMAGE + ":" + version, source);
  }

  /// The step's JSON. It sets `idempotence` to false, which tells the agent to skip an `apply` that
  /// has already succeeded.
  private static String steps(String mode, PackageVersion version) {
    return """
        "%1$s": [{"name": "%1$s", "path": "step.sh", "arguments": ["%1$s", "%2$s"], "returncodes": [0],
                  "on_host": true, "idempotence": false, "upgrade_step": false}]
        """
        .formatted(mode, version);
  }
}
