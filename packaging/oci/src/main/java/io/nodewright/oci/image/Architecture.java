package io.nodewright.oci.image;

/// Detects this machine's CPU architecture.
public final class Architecture {
  private Architecture() {}

  /// The OCI name of this machine's architecture, such as `amd64`.
  public static String current() {
    String java = System.getProperty("os.arch");
    return switch (java) {
      case "aarch64" -> "arm64";
      case "x86_64" -> "amd64";
      default -> java;
    };
  }
}
