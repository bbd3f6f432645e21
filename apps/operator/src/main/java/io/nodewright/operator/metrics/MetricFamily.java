package io.nodewright.operator.metrics;

import java.util.EnumSet;
import java.util.List;

/// The per-NodeWright gauges. Most also have a deprecated `skyhook_` alias.
enum MetricFamily {
  STATUS("status", "1 for the current status of the NodeWright, 0 for the others.", "status"),
  NODE_STATUS("node_status_count", "Nodes by their status for the NodeWright.", "status"),
  NODE_TARGET("node_target_count", "Nodes that the NodeWright selects.", LabelNames.NODEWRIGHT),
  WAITING("waiting_nodes", "Nodes by their most severe wait reason.", "reason severity"),
  DRIFT("drift_nodes", "Nodes by the drift state of the package.", "package_name reason"),
  UPDATES(
      "update_nodes",
      "Nodes that have updates in this state, or need a reboot.",
      "package_name state"),
  UPDATES_SINCE(
      "update_oldest_timestamp_seconds",
      "Since when a node has had pending updates, or has needed a reboot.",
      "package_name state"),
  REVISION("revision", "Number of the revision in effect.", LabelNames.NODEWRIGHT),

  CONDITION(
      "rollout_condition",
      "1 while the condition AwaitingApproval, RolloutStopped or RolledBack is true, otherwise 0.",
      "condition"),

  PACKAGE_STATE(
      "package_state_count",
      "Nodes by the state of the package's current stage.",
      LabelNames.PACKAGE + " state"),
  PACKAGE_STAGE(
      "package_stage_count",
      "Nodes by the package's current stage.",
      LabelNames.PACKAGE + " stage"),
  PACKAGE_RESTARTS(
      "package_restarts_count",
      "Failed attempts at the package's current stage, summed over nodes.",
      LabelNames.PACKAGE),
  MATCHED("rollout_matched_nodes", "Nodes in the compartment.", LabelNames.COMPARTMENT),
  CEILING(
      "rollout_ceiling",
      "Maximum nodes in progress allowed by the compartment's budget.",
      LabelNames.COMPARTMENT),
  IN_PROGRESS(
      "rollout_in_progress", "Nodes in progress in the compartment.", LabelNames.COMPARTMENT),
  COMPLETED(
      "rollout_completed", "Nodes of the compartment that are complete.", LabelNames.COMPARTMENT),
  PROGRESS(
      "rollout_progress_percent",
      "Complete nodes of the compartment in percent, 0 to 100.",
      LabelNames.COMPARTMENT),
  CURRENT_BATCH(
      "rollout_current_batch",
      "Number of the compartment's current batch; 0 without batches.",
      LabelNames.COMPARTMENT),
  CONSECUTIVE_FAILURES(
      "rollout_consecutive_failures",
      "Consecutive failed batches in the compartment.",
      LabelNames.COMPARTMENT),
  SHOULD_STOP(
      "rollout_should_stop",
      "1 when the compartment's rollout has stopped and will not resume automatically.",
      LabelNames.COMPARTMENT);

  /// Space-separated names of the labels that identify a series within its NodeWright.
  private static final class LabelNames {
    static final String NODEWRIGHT = "";
    static final String PACKAGE = "package_name package_version";
    static final String COMPARTMENT = "policy_name compartment_name strategy";
  }

  private static final String PREFIX = "nodewright_";
  private static final String LEGACY_PREFIX = "skyhook_";
  private static final String NAME = "name";

  private final String suffix;
  private final String help;
  private final String labels;

  /// @param labels space-separated label names, other than the NodeWright's name
  MetricFamily(String suffix, String help, String labels) {
    this.suffix = suffix;
    this.help = help;
    this.labels = labels;
  }

  String metric() {
    return PREFIX + suffix;
  }

  String legacyMetric() {
    return LEGACY_PREFIX + suffix;
  }

  /// Whether the gauge is also exported under a deprecated `skyhook_` name. Only gauges that
  /// predate the rename from Skyhook are.
  boolean hasLegacyAlias() {
    return !EnumSet.of(WAITING, REVISION, CONDITION, DRIFT, UPDATES, UPDATES_SINCE).contains(this);
  }

  String help() {
    return help;
  }

  String legacyHelp() {
    return "Deprecated alias of %s, to be dropped in the Skyhook removal release. %s"
        .formatted(metric(), help);
  }

  /// All label names, starting with `nodewright_name`.
  List<String> labels() {
    return named(PREFIX);
  }

  /// The label names of the deprecated alias, starting with `skyhook_name`.
  List<String> legacyLabels() {
    return named(LEGACY_PREFIX);
  }

  private List<String> named(String prefix) {
    return List.of((prefix + NAME + " " + labels).strip().split(" ", -1));
  }
}
