package io.nodewright.api.admission;

import static io.nodewright.api.admission.AdmissionCases.NODE_WRIGHT;
import static io.nodewright.api.admission.AdmissionCases.foo;
import static io.nodewright.api.admission.AdmissionCases.row;

import org.jspecify.annotations.Nullable;

/// Admission cases for writes that are accepted with a warning.
final class WarningAdmissionCases {

  private static final String ENABLED = "uninstall: {enabled: true}";
  private static final String APPLIED = "uninstall: {enabled: true, apply: true}";

  private final AdmissionCases rows;

  private WarningAdmissionCases(AdmissionCases rows) {
    this.rows = rows;
  }

  static void add(AdmissionCases rows) {
    WarningAdmissionCases warnings = new WarningAdmissionCases(rows);
    warnings.uninstalls();
    warnings.keysAndVersions();
    warnings.specFields();
    warnings.interrupts();
    warnings.budgets();
  }

  private void uninstalls() {
    String cancelled = "package \"foo\": uninstall cancelled";
    addRow("W1", "unsetting uninstall.apply", foo(APPLIED), "foo|1.0.0", foo(ENABLED), cancelled);
    addRow(
        "W1", "removing the uninstall block", foo(APPLIED), "foo|1.0.0", foo("env: []"), cancelled);
    addRow(
        "W1",
        "leaving uninstall.apply set",
        foo(APPLIED),
        "foo|1.0.0",
        foo(APPLIED + ", env: []"),
        "");
    addRow("W1", "removing an uninstalled package", foo(APPLIED), "", "", "");
    String never = "package \"foo\": uninstall.apply is true before any install";
    addRow("W2", "a create with uninstall.apply", null, "", foo(APPLIED), never);
    addRow(
        "W2",
        "setting uninstall.apply on a package that no node records",
        foo(ENABLED),
        "bar|1.0.0",
        foo(APPLIED),
        never);
    addRow("W2", "a new package with uninstall.apply", "serial: true", "", foo(APPLIED), never);
    addRow(
        "W2",
        "setting uninstall.apply on an installed package",
        foo(ENABLED),
        "foo|0.9.0",
        foo(APPLIED),
        "");
    addRow("W2", "a create with only uninstall.enabled", null, "", foo(ENABLED), "");
    String held = "package \"foo\": version changed while uninstall.apply is true";
    addRow(
        "W3",
        "an upgrade with uninstall.apply",
        foo(APPLIED),
        "foo|1.0.0",
        at("2.0.0", APPLIED),
        held);
    addRow("W3", "an upgrade without uninstall.apply", foo(ENABLED), "", at("2.0.0", ENABLED), "");
  }

  private void keysAndVersions() {
    for (String key : new String[] {"a/b", "..", "a b", "a".repeat(254)}) {
      addRow(
          "W4",
          "the configMap key " + key,
          null,
          "",
          foo("configMap: {'%s': x}".formatted(key)),
          "configMap key \"%s\" is not a valid ConfigMap key".formatted(key));
    }
    addRow("W4", "the configMap key a.conf", null, "", foo("configMap: {a.conf: x}"), "");
    addRow("W5", "a version 1.2.3+b1", null, "", at("1.2.3+b1", "env: []"), "build metadata");
    addRow("W5", "a version 1.2.3-b1", null, "", at("1.2.3-b1", "env: []"), "");
  }

  private void specFields() {
    addRow(
        "W6",
        "an update that keeps a missing policy",
        "deploymentPolicy: nope",
        "",
        "deploymentPolicy: nope, serial: true",
        "deploymentPolicy \"nope\" not found");
    addRow(
        "W6",
        "an update that keeps an existing policy",
        "deploymentPolicy: there",
        "",
        "deploymentPolicy: there, serial: true",
        "");
    for (String field : new String[] {"autoTaintNewNodes", "runtimeRequiredCordonAfter"}) {
      String alone = field + ": true";
      addRow("W7", alone, null, "", alone, field + " has no effect unless runtimeRequired is true");
      addRow(
          "W7", alone + " with runtimeRequired", null, "", alone + ", runtimeRequired: true", "");
    }
  }

  private void budgets() {
    addRow(
        "W10",
        "percent 0",
        null,
        "",
        "interruptionBudget: {percent: 0}",
        "interruptionBudget.percent: 0 still allows one node");
    addRow(
        "W10",
        "count 0",
        null,
        "",
        "interruptionBudget: {count: 0}",
        "interruptionBudget.count: 0 admits no node");
    addRow(
        "W11",
        "a selector on the status label",
        null,
        "",
        "nodeSelectors: {matchLabels: {nodewright.nvidia.com/status: complete}}",
        "nodeSelectors: the label nodewright.nvidia.com/status does not reflect a NodeWright that selects by it; use priority to run after other NodeWrights");
    addRow(
        "W16",
        "no grace period",
        null,
        "",
        "drainConfig: {gracePeriod: 0s}",
        "drainConfig.gracePeriod: 0s deletes pods by force");
    addRow("W16", "a short grace period", null, "", "drainConfig: {gracePeriod: 1s}", "");
    addRow(
        "W17",
        "evicting DaemonSet pods",
        null,
        "",
        "drainConfig: {ignoreDaemonSets: false}",
        "drainConfig.ignoreDaemonSets: false evicts nothing");
    addRow("W10", "count 1", null, "", "interruptionBudget: {count: 1}", "");
  }

  private void interrupts() {
    addRow(
        "W9",
        "retrying a version that was rolled back",
        foo(ENABLED),
        "foo|2.0.0",
        at("2.0.0", ENABLED + ", interrupt: {type: reboot}"),
        "");
    String env = foo(ENABLED + ", env: [{name: A, value: b}]");
    addRow(
        "W15",
        "an env edit under pauseAt",
        foo(ENABLED),
        "foo|1.0.0",
        env + ", rollout: {pauseAt: [1]}",
        "runs nothing");
    addRow("W15", "an env edit without a safeguard", foo(ENABLED), "foo|1.0.0", env, "");
    addRow(
        "W9",
        "adding an interrupt to a package that is complete on a node",
        foo(ENABLED),
        "foo|1.0.0",
        foo(ENABLED + ", interrupt: {type: reboot}"),
        "package \"foo\": ");
    addRow(
        "W9",
        "adding an interrupt that needs a manual rerun",
        foo(ENABLED),
        "foo|1.0.0",
        foo(ENABLED + ", interrupt: {type: reboot}"),
        "package rerun --stage interrupt");
    addRow(
        "W9",
        "adding an interrupt to a package that is complete on no node",
        foo(ENABLED),
        "bar|1.0.0",
        foo(ENABLED + ", interrupt: {type: reboot}"),
        "");
    addRow(
        "W9",
        "adding an interrupt together with a new version",
        foo(ENABLED),
        "foo|1.0.0",
        at("2.0.0", ENABLED + ", interrupt: {type: reboot}"),
        "");
  }

  private static String at(String version, String more) {
    return "packages: {foo: {version: %s, image: r/p, %s}}".formatted(version, more);
  }

  private void addRow(
      String rule,
      String description,
      @Nullable String stored,
      String recorded,
      String written,
      String text) {
    rows.add(row(rule, description, NODE_WRIGHT, stored, written, text, "").recording(recorded));
  }
}
