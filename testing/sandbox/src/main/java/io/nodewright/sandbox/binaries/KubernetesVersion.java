package io.nodewright.sandbox.binaries;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;

/// The supported Kubernetes minor versions, each pinned to one patch release.
public enum KubernetesVersion {
  V1_30("1.30.3"),
  V1_31("1.31.4"),
  V1_32("1.32.3"),
  V1_33("1.33.4"),
  V1_34("1.34.3"),
  V1_35("1.35.12"),
  V1_36("1.36.8"),
  V1_37("1.37.3");

  /// The lowest version that the chart accepts.
  public static final KubernetesVersion OLDEST = V1_30;

  public static final KubernetesVersion NEWEST = V1_37;

  /// The default for a sandbox: the newest version on conda-forge, so it installs in seconds.
  public static final KubernetesVersion DEFAULT = V1_34;

  private final String release;

  KubernetesVersion(String release) {
    this.release = release;
  }

  /// Parses a minor version or its pinned release, with or without a leading `v`.
  ///
  /// @throws IllegalArgumentException for any other text; the message lists the choices
  public static KubernetesVersion parse(String text) {
    String wanted = text.strip().replaceFirst("^v", "");
    for (KubernetesVersion version : values()) {
      if (wanted.equals(version.release) || wanted.equals(version.toString())) {
        return version;
      }
    }
    throw new IllegalArgumentException(
        "Kubernetes version \"%s\" is not available; use one of %s"
            .formatted(text, Stream.of(values()).map(String::valueOf).collect(joining(", "))));
  }

  /// Parses a comma-separated list of versions, or `all`. Empty means the oldest and the newest.
  public static List<KubernetesVersion> matrix(String list) {
    return switch (list) {
      case "" -> List.of(OLDEST, NEWEST);
      case "all" -> List.of(values());
      default -> Stream.of(list.split(",")).map(KubernetesVersion::parse).toList();
    };
  }

  /// Whether conda-forge lacks this version, so that it must be built with Go, which takes minutes.
  public boolean builtFromSource() {
    return compareTo(DEFAULT) > 0;
  }

  /// The version that the API server reports, such as `v1.34.3`.
  public String gitVersion() {
    return "v" + release;
  }

  /// The minor version, such as `1.34`.
  @Override
  public String toString() {
    return release.substring(0, release.lastIndexOf('.'));
  }
}
