package io.nodewright.agent;

import org.jspecify.annotations.Nullable;

/// The version of this build: from the jar manifest, else the `nodewright.commit` system property,
/// else `unknown`.
final class AgentVersion {

  private AgentVersion() {}

  static String text() {
    Package own = AgentVersion.class.getPackage();
    @Nullable String version = own.getImplementationVersion();
    if (version != null && !version.isEmpty()) {
      return version;
    }
    return System.getProperty("nodewright.commit", "unknown");
  }
}
