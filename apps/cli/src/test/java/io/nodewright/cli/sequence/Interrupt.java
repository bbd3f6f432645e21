package io.nodewright.cli.sequence;

/// What a host needs before a changed file takes effect.
enum Interrupt {
  NONE,
  RESTART,
  REBOOT
}
