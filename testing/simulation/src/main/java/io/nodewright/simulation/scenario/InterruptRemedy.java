package io.nodewright.simulation.scenario;

import java.util.List;

/// What a user can do about an interrupt that fails because of one package's config.
public enum InterruptRemedy {
  CONFIG_EDIT,
  NEW_VERSION,
  REMOVAL,
  RERUN,
  RERUN_INTERRUPT,
  RESET_PACKAGE,
  RESET;

  /// Whether the remedy only retries, so that the user must repair the host first.
  public boolean needsRepairedHost() {
    return this != CONFIG_EDIT && this != NEW_VERSION && this != REMOVAL;
  }

  public List<UserAction> actions(String nodeWright, String name, String node) {
    UserAction fix = new UserAction.ChangeConfig(nodeWright, name, "a.conf", "fixed");
    return switch (this) {
      case CONFIG_EDIT -> List.of(fix);
      case NEW_VERSION -> List.of(new UserAction.ChangeVersion(nodeWright, name, "2.0.0"), fix);
      case REMOVAL -> List.of(new UserAction.RemovePackage(nodeWright, name));
      case RERUN -> List.of(new UserAction.Rerun(nodeWright, name, "", node));
      case RERUN_INTERRUPT -> List.of(new UserAction.Rerun(nodeWright, name, "interrupt", node));
      case RESET_PACKAGE -> List.of(new UserAction.ResetPackage(nodeWright, name));
      case RESET -> List.of(new UserAction.Reset(nodeWright, ""));
    };
  }
}
