package io.nodewright.api.admission;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Admission test cases: writes that must be rejected or produce a warning, and similar writes that
/// must not. Used both by unit tests of the rules and by tests against a real API server.
public final class AdmissionCases {

  /// The name of the only DeploymentPolicy that exists in these cases.
  public static final String POLICY = "there";

  static final String NODE_WRIGHT = "NodeWright";
  static final String DEPLOYMENT_POLICY = "DeploymentPolicy";

  private static final List<String> WEBHOOK_ONLY_RULES =
      List.of("V7", "V10", "V22", "V23", "V24", "V25", "V28");

  private final List<Row> rows = new ArrayList<>();

  AdmissionCases() {}

  /// One create or update, and its expected outcome.
  ///
  /// @param rule the code of the [Violation] or [Warning] under test; may be empty if the write is
  ///   accepted
  /// @param description a description of the write, for the test title
  /// @param name the object's name; empty if any name will do
  /// @param annotation an annotation key to set on the object; empty for none
  /// @param stored the YAML fields of the existing spec; null for a create
  /// @param recorded a package (`name|version`) that is complete on `node-a`; empty for none
  /// @param written the YAML fields of the new spec
  /// @param fragment text that the rejection or warning must contain; empty if none is expected
  /// @param path the field that a rejection must name
  public record Row(
      String rule,
      String description,
      String kind,
      String name,
      String annotation,
      @Nullable String stored,
      String recorded,
      String written,
      String fragment,
      String path) {

    /// The existing object as YAML, named `as` unless the row sets a name.
    public String storedManifest(String as) {
      return manifest(as, stored == null ? "" : stored);
    }

    /// The new object as YAML, named `as` unless the row sets a name.
    public String manifest(String as) {
      return manifest(as, written);
    }

    /// Whether the row tests a warning rather than a rejection.
    public boolean warns() {
      return rule.startsWith("W");
    }

    public boolean accepted() {
      return warns() || fragment.isEmpty();
    }

    /// Whether the CRD schema rejects the write with the expected message even without the webhook.
    /// The schema does not check rules that need the stored object or other objects, nor globs,
    /// label values, quantities or a package's `name`.
    public boolean refusedBySchema() {
      return !accepted()
          && WEBHOOK_ONLY_RULES.stream().noneMatch(rule::startsWith)
          && !path.contains(".resources")
          && !description.contains("values: [-x]");
    }

    Row named(String wanted) {
      return new Row(
          rule, description, kind, wanted, annotation, stored, recorded, written, fragment, path);
    }

    Row annotated(String with) {
      return new Row(
          rule, description, kind, name, with, stored, recorded, written, fragment, path);
    }

    Row recording(String uniqueName) {
      return new Row(
          rule, description, kind, name, annotation, stored, uniqueName, written, fragment, path);
    }

    private String manifest(String as, String spec) {
      String annotations =
          annotation.isEmpty() ? "" : ", annotations: {%s: any}".formatted(annotation);
      return """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: %s
      metadata: {name: %s%s}
      spec: {%s}
      """
          .formatted(kind, name.isEmpty() ? as : name, annotations, spec);
    }

    @Override
    public String toString() {
      String outcome = warns() ? " produces a warning" : " is rejected";
      String none = warns() ? " produces no warning" : " is accepted";
      return description + (fragment.isEmpty() ? none : outcome);
    }
  }

  public static List<Row> all() {
    AdmissionCases rows = new AdmissionCases();
    SpecAdmissionCases.add(rows);
    PackageAdmissionCases.add(rows);
    UpdateAdmissionCases.add(rows);
    PolicyAdmissionCases.add(rows);
    WarningAdmissionCases.add(rows);
    return List.copyOf(rows.rows);
  }

  /// Adds a NodeWright create that must be rejected.
  void refused(String rule, String spec, String fragment, String path) {
    add(row(rule, spec, NODE_WRIGHT, null, spec, fragment, path));
  }

  /// Adds a NodeWright create that must be accepted.
  void accepted(String spec) {
    add(row("", spec, NODE_WRIGHT, null, spec, "", ""));
  }

  void add(Row row) {
    rows.add(row);
  }

  static Row row(
      String rule,
      String description,
      String kind,
      @Nullable String stored,
      String written,
      String fragment,
      String path) {
    return new Row(rule, description, kind, "", "", stored, "", written, fragment, path);
  }

  /// A spec with one package, `foo`, that has the given YAML fields besides version and image.
  static String foo(String members) {
    return "packages: {foo: {version: 1.0.0, image: r/p, %s}}".formatted(members);
  }
}
