package io.nodewright.cli.sequence;

/// Something that a user does during a rollout. Nodes are identified by their index in the
/// sequence's node pool.
sealed interface UserAction {
  /// An edit of the NodeWright.
  sealed interface Edit extends UserAction {}

  /// A command of the plugin.
  sealed interface Command extends UserAction {}

  record SetConfigKey(String key, String value) implements Edit {}

  record RemoveConfigKey(String key) implements Edit {}

  /// Restores the config from before the last config edit.
  record Revert() implements Edit {}

  record Upgrade() implements Edit {}

  record UpgradeToFailingVersion() implements Edit {}

  /// Changes to the next lower working version, and cancels any requested uninstall.
  record Downgrade() implements Edit {}

  record Uninstall() implements Edit {}

  record CancelUninstall() implements Edit {}

  record Rerun(int node) implements Command {}

  record RerunConfig(int node) implements Command {}

  record ResetNode(int node) implements Command {}

  record ResetPackage() implements Command {}

  record Reset() implements Command {}

  record CloseWindow() implements UserAction {}

  record OpenWindow() implements UserAction {}

  record WipeNodeWrightStatus() implements UserAction {}

  record WipePolicyStatus() implements UserAction {}
}
