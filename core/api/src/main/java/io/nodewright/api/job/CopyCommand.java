package io.nodewright.api.job;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.library.Catalog;
import java.util.List;

/// The shell command that copies a package to the host. A second run overwrites the files.
final class CopyCommand {

  /// Needs only `/bin/sh`, `mkdir` and `cp` in the package's image.
  private static final String COPY =
      "set -e; dst=\"/root${SKYHOOK_DIR:?}\"; mkdir -p \"$dst\"; cp -R /skyhook-package/* \"$dst\"";

  /// In the agent image, `/skyhook-package` has only the mounted config and node metadata.
  private static final String COPY_FROM_LIBRARY =
      "; [ -d \"$1\" ] || { echo \"the agent image does not have $0; use the agent of the operator's release\" | tee /dev/termination-log >&2; exit 1; }; cp -R \"$1\"/* \"$dst\"";

  private static final String REMOVE_EARLIER_COPY =
      "case ${SKYHOOK_DIR:?} in */inspections/?*/?*) rm -rf \"/root${SKYHOOK_DIR%/*}\" 2>/dev/null ;; esac; ";

  /// The kubelet gives each mount's directory another name, and repairs reuse one copy without end.
  private static final String REMOVE_EARLIER_METADATA =
      "rm -rf \"/root${SKYHOOK_DIR:?}/node-metadata\" 2>/dev/null; ";

  private CopyCommand() {}

  /// The arguments of `/bin/sh`.
  static List<String> forStage(PackageSpec spec) {
    return arguments(spec.inspection().repairs() ? REMOVE_EARLIER_METADATA + COPY : COPY, spec);
  }

  static List<String> forInspection(PackageSpec spec) {
    return arguments(REMOVE_EARLIER_COPY + COPY, spec);
  }

  private static List<String> arguments(String script, PackageSpec spec) {
    if (!Catalog.isLibraryImage(spec.image())) {
      return List.of("-c", script);
    }
    String name = spec.image().substring(Catalog.REGISTRY.length());
    return List.of(
        "-c",
        script + COPY_FROM_LIBRARY,
        spec.pulledImage(),
        String.join("/", Catalog.DIRECTORY, name, spec.ref().version()));
  }
}
