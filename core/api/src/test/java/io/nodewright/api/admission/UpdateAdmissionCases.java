package io.nodewright.api.admission;

import static io.nodewright.api.admission.AdmissionCases.NODE_WRIGHT;
import static io.nodewright.api.admission.AdmissionCases.row;

/// Admission cases for removing or downgrading a package. This is a subset to run against a real
/// API server; `NodeWrightRulesTest` has the full set.
final class UpdateAdmissionCases {

  private static final String ENABLED = "uninstall: {enabled: true}";
  private static final String APPLIED = "uninstall: {enabled: true, apply: true}";

  private UpdateAdmissionCases() {}

  static void add(AdmissionCases rows) {
    rows.add(
        row(
                "V23",
                "removing a package that a node records",
                NODE_WRIGHT,
                at("1.0.0", ENABLED),
                "",
                "set uninstall.apply=true and wait for completion before removing from spec",
                "spec.packages.foo")
            .recording("foo|1.0.0"));
    rows.add(
        row(
                "V23",
                "removing a package that no node records",
                NODE_WRIGHT,
                at("1.0.0", APPLIED),
                "",
                "",
                "")
            .recording("bar|1.0.0"));
    rows.add(
        row(
                "V24",
                "a downgrade before an uninstall",
                NODE_WRIGHT,
                at("2.0.0", ENABLED),
                at("1.0.0", APPLIED),
                "set uninstall.apply=true first",
                "spec.packages.foo.version")
            .recording("foo|2.0.0"));
    rows.add(
        row(
            "V24",
            "a higher version",
            NODE_WRIGHT,
            at("1.0.0", ENABLED),
            at("2.0.0", ENABLED),
            "",
            ""));
    rows.add(
        row(
                "V25",
                "a downgrade before the uninstall has finished",
                NODE_WRIGHT,
                at("2.0.0", APPLIED),
                at("1.0.0", APPLIED),
                "uninstall has not yet completed on all nodes",
                "spec.packages.foo.version")
            .recording("foo|2.0.0"));
    rows.add(
        row(
                "V25",
                "a downgrade after the uninstall has finished",
                NODE_WRIGHT,
                at("2.0.0", APPLIED),
                at("1.0.0", ENABLED),
                "",
                "")
            .recording("bar|1.0.0"));
  }

  private static String at(String version, String more) {
    return "packages: {foo: {version: %s, image: r/p, %s}}".formatted(version, more);
  }
}
