package io.nodewright.agent.settings;

/// How steps access the host's file system.
public enum HostAccessMode {
  /// On-host steps run chrooted into the host. Used on every real node.
  CHROOT,
  /// No chroot; host paths are prefixed with the host mount instead. For sandbox nodes and tests.
  PREFIX
}
