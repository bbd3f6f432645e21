package io.nodewright.api.admission;

import static io.nodewright.api.admission.AdmissionCases.NODE_WRIGHT;
import static io.nodewright.api.admission.AdmissionCases.POLICY;
import static io.nodewright.api.admission.AdmissionCases.foo;
import static io.nodewright.api.admission.AdmissionCases.row;

/// Admission cases for the NodeWright fields outside `spec.packages`.
final class SpecAdmissionCases {

  private static final String MIRRORED = "nodewright.nvidia.com/mirrored-from";
  private static final String EXCLUSIVE =
      "deploymentPolicy and interruptionBudget are mutually exclusive";

  private SpecAdmissionCases() {}

  static void add(AdmissionCases rows) {
    budgets(rows);
    durations(rows);
    selectors(rows);
    policies(rows);
    names(rows);
  }

  private static void budgets(AdmissionCases rows) {
    rows.refused(
        "V1",
        "interruptionBudget: {percent: 10, count: 5}",
        "both percent and count can not be set at the same time",
        "spec.interruptionBudget");
    rows.accepted("interruptionBudget: {percent: 10}");
    rows.accepted("interruptionBudget: {percent: 10, count: null}");
    rows.accepted("interruptionBudget: {}");
    for (String budget : new String[] {"count: 1", "percent: 5"}) {
      rows.refused(
          "V2",
          "deploymentPolicy: there, interruptionBudget: {%s}".formatted(budget),
          EXCLUSIVE,
          "spec.deploymentPolicy");
    }
    rows.accepted("deploymentPolicy: there, interruptionBudget: {}");
    rows.accepted("deploymentPolicy: there");
    rows.accepted("deploymentPolicy: '', interruptionBudget: {count: 1}");
  }

  private static void durations(AdmissionCases rows) {
    rows.refused(
        "V3",
        "drainConfig: {timeout: -1s}",
        "drainConfig.timeout must be greater than or equal to 0",
        "spec.drainConfig.timeout");
    rows.accepted("drainConfig: {timeout: 0s}");
    rows.accepted("drainConfig: {timeout: -0s}");
    rows.accepted("drainConfig: {timeout: null}");
    rows.refused(
        "V4",
        "drainConfig: {gracePeriod: -5s}",
        "drainConfig.gracePeriod must be greater than or equal to 0",
        "spec.drainConfig.gracePeriod");
    rows.accepted("drainConfig: {gracePeriod: 0s}");
    for (String bad : new String[] {"10 minutes", "'10'", "1d", "''"}) {
      rows.refused(
          "V26",
          "drainConfig: {timeout: %s}".formatted(bad),
          "is not a duration",
          "spec.drainConfig.timeout");
    }
    rows.refused(
        "V26",
        "drainConfig: {gracePeriod: '5'}",
        "is not a duration",
        "spec.drainConfig.gracePeriod");
    for (String good : new String[] {"1h30m", "90s", "'0'", "0", "1.5h", "+1ms", "5µs"}) {
      rows.accepted("drainConfig: {timeout: %s}".formatted(good));
    }
  }

  private static void selectors(AdmissionCases rows) {
    String pods = "pod non-interrupt labels are not valid";
    rows.refused(
        "V6",
        "podNonInterruptLabels: {matchExpressions: [{key: a, operator: In}]}",
        pods,
        "spec.podNonInterruptLabels");
    rows.accepted(
        "podNonInterruptLabels: {matchExpressions: [{key: a, operator: In, values: [x]}]}");
    String nodes = "node selectors are not valid";
    String[] bad = {
      "matchLabels: {bad key: x}",
      "matchLabels: {key: bad value}",
      "matchLabels: {Bad_Prefix/key: x}",
      "matchLabels: {%s: x}".formatted("a".repeat(64)),
      "matchExpressions: [{key: a, operator: Among, values: [x]}]",
      "matchExpressions: [{key: a, operator: NotIn, values: []}]",
      "matchExpressions: [{key: a, operator: Exists, values: [x]}]",
      "matchExpressions: [{key: a b, operator: Exists}]",
      "matchExpressions: [{key: a, operator: In, values: [-x]}]"
    };
    for (String selector : bad) {
      rows.refused("V5", "nodeSelectors: {" + selector + "}", nodes, "spec.nodeSelectors");
    }
    rows.accepted("nodeSelectors: {matchLabels: {key: x, example.com/pool: ''}}");
    rows.accepted("nodeSelectors: {matchExpressions: [{key: a, operator: DoesNotExist}]}");
    rows.accepted("nodeSelectors: {}");
  }

  private static void policies(AdmissionCases rows) {
    String missing = "deploymentPolicy \"nope\" not found";
    rows.refused("V22", "deploymentPolicy: nope", missing, "spec.deploymentPolicy");
    rows.accepted("deploymentPolicy: " + POLICY);
    rows.accepted("deploymentPolicy: ''");
    rows.add(
        row(
            "V22",
            "an update that references a missing policy",
            NODE_WRIGHT,
            "deploymentPolicy: there",
            "deploymentPolicy: nope",
            missing,
            "spec.deploymentPolicy"));
    rows.add(
        row(
            "V22",
            "an update that leaves a missing policy in place",
            NODE_WRIGHT,
            "deploymentPolicy: nope",
            "deploymentPolicy: nope, serial: true",
            "",
            ""));
  }

  private static void names(AdmissionCases rows) {
    String tooLong = "a".repeat(51);
    rows.add(
        row(
                "V28",
                "a name of 51 characters",
                NODE_WRIGHT,
                null,
                "",
                "metadata.name must be no more than 50 characters",
                "metadata.name")
            .named(tooLong));
    rows.add(
        row("V28", "a name of 50 characters", NODE_WRIGHT, null, "", "", "").named("a".repeat(50)));
    rows.add(
        row("V28", "a name of 51 characters on a mirrored object", NODE_WRIGHT, null, "", "", "")
            .named("b".repeat(51))
            .annotated(MIRRORED));
    rows.add(
        row(
                "V28",
                "an update of an object with a name of 51 characters",
                NODE_WRIGHT,
                "",
                "serial: true",
                "",
                "")
            .named("c".repeat(51)));
    rows.add(
        row(
                "V7",
                "a package name equal to its key on a mirrored object",
                NODE_WRIGHT,
                null,
                foo("name: foo"),
                "",
                "")
            .annotated(MIRRORED));
  }
}
