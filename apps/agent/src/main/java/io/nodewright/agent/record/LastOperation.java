package io.nodewright.agent.record;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.host.TempFiles;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The install or uninstall that was last started on this host for one key of a NodeWright's
/// `spec.packages`. Stored in `started/<key>`, which older agents ignore.
///
/// @param work the operation that the key's completion markers belong to
/// @param otherWork when this key last ran another version or an uninstall, as inferred from the
///   host's files after the last cleanup. If that time changes, [StaleMarkers] cleans up again.
/// @param ignoresUnowned whether to ignore markers that record no package key. Such markers are
///   stale for this key, but were not deleted because another key may need them.
record LastOperation(Operation work, Instant otherWork, boolean ignoresUnowned) {

  static final String DIRECTORY = "started";

  private static final String VERSION = "version: ";
  private static final String PACKAGE_NAME = "package_name: ";
  private static final String PACKAGE_VERSION = "package_version: ";
  private static final String UNINSTALL = "uninstall: ";
  private static final String OTHER_WORK = "other_work: ";
  private static final String IGNORES_UNOWNED = "ignores_unowned_markers: ";

  /// The installation or removal of one version.
  ///
  /// @param version the version in the NodeWright; `config.json` often has an older one
  /// @param packageName from `config.json`
  /// @param packageVersion from `config.json`
  record Operation(String version, String packageName, String packageVersion, boolean uninstall) {}

  /// The package keys that have a file in `started`.
  static List<String> keys(AgentStateDirectory state) throws IOException {
    return state.fileNames(DIRECTORY).stream().filter(key -> !TempFiles.isTempFile(key)).toList();
  }

  /// Reads the key's file, if any. A corrupt file matches no version, so all steps run again.
  static Optional<LastOperation> read(AgentStateDirectory state, String key) throws IOException {
    return state
        .read(DIRECTORY + "/" + key)
        .map(bytes -> parse(new String(bytes, StandardCharsets.UTF_8)));
  }

  private static LastOperation parse(String text) {
    return new LastOperation(
        new Operation(
            MarkerFile.field(text, VERSION),
            MarkerFile.field(text, PACKAGE_NAME),
            MarkerFile.field(text, PACKAGE_VERSION),
            Boolean.parseBoolean(MarkerFile.field(text, UNINSTALL))),
        UtcTime.parse(MarkerFile.field(text, OTHER_WORK)).orElse(Instant.EPOCH),
        Boolean.parseBoolean(MarkerFile.field(text, IGNORES_UNOWNED)));
  }

  void write(AgentStateDirectory state, String key) throws IOException {
    String text =
        String.join(
            "\n",
            VERSION + work.version(),
            PACKAGE_NAME + work.packageName(),
            PACKAGE_VERSION + work.packageVersion(),
            UNINSTALL + work.uninstall(),
            OTHER_WORK + UtcTime.rfc3339(otherWork),
            IGNORES_UNOWNED + ignoresUnowned,
            "");
    state.write(DIRECTORY + "/" + key, text.getBytes(StandardCharsets.UTF_8));
  }
}
