package io.nodewright.cli.command;

import io.nodewright.api.Keys;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;

/// The commands that set or remove a NodeWright's pause or disable annotation.
enum LifecycleVerb {
  PAUSE("pause", Keys.PAUSE, true, "paused"),
  RESUME("resume", Keys.PAUSE, false, "resumed"),
  DISABLE("disable", Keys.DISABLE, true, "disabled"),
  ENABLE("enable", Keys.DISABLE, false, "enabled");

  private final String commandName;
  private final String key;
  private final boolean sets;
  private final String pastTense;

  LifecycleVerb(String commandName, String key, boolean sets, String pastTense) {
    this.commandName = commandName;
    this.key = key;
    this.sets = sets;
    this.pastTense = pastTense;
  }

  String commandName() {
    return commandName;
  }

  String key() {
    return key;
  }

  /// Whether the annotation is set rather than removed.
  boolean sets() {
    return sets;
  }

  String pastTense() {
    return pastTense;
  }

  /// The consequences to list in the confirmation prompt.
  List<String> effects() {
    return switch (this) {
      case PAUSE ->
          List.of(
              "running stages are stopped and re-run after resume",
              "NodeWrights ordered after it wait on the same nodes");
      case RESUME -> List.of("suspended stages run again; drains and interrupts may start");
      case DISABLE ->
          List.of("no new stages start; running stages finish; later NodeWrights proceed");
      case ENABLE -> List.of("stages start again; drains and interrupts may start");
    };
  }

  boolean alreadyApplied(NodeWrightView nodeWright) {
    return switch (this) {
      case PAUSE -> nodeWright.paused();
      case RESUME -> !nodeWright.paused();
      case DISABLE -> nodeWright.disabled();
      case ENABLE -> !nodeWright.disabled();
    };
  }

  /// The message for a NodeWright that is already in the requested state.
  String alreadyAppliedMessage() {
    return switch (this) {
      case PAUSE -> "is already paused";
      case RESUME -> "is not paused";
      case DISABLE -> "is already disabled";
      case ENABLE -> "is not disabled";
    };
  }

  /// Why the NodeWright stays stopped after this command: `disabled` after a resume, or `paused`
  /// after an enable. Empty if neither applies.
  String remainingHold(NodeWrightView nodeWright) {
    return switch (this) {
      case RESUME -> nodeWright.disabled() ? "disabled" : "";
      case ENABLE -> nodeWright.paused() ? "paused" : "";
      case PAUSE, DISABLE -> "";
    };
  }
}
