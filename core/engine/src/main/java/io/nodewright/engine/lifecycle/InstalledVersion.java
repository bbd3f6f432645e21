package io.nodewright.engine.lifecycle;

/// A version whose `apply` or `upgrade` succeeded on a host, with the image that can uninstall it.
///
/// @param containerSha empty if no digest was pinned
public record InstalledVersion(String version, String image, String containerSha) {

  /// No version is known to be installed.
  public static final InstalledVersion NONE = new InstalledVersion("", "", "");

  public boolean present() {
    return !version.isEmpty();
  }
}
