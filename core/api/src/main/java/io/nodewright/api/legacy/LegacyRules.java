package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import io.nodewright.api.admission.NodeWrightRules;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.PolicyRules;
import io.nodewright.api.admission.RecordedPackages;
import io.nodewright.api.admission.Review;
import io.nodewright.api.admission.Surroundings;
import io.nodewright.api.admission.Violation;
import io.nodewright.api.admission.Warning;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Admission rules for one legacy kind. A legacy object is valid if its target (its equivalent in
/// the current API group) would be valid, and becomes read-only once that target exists.
///
/// @param kind the kind under review
/// @param migrated whether a target of the given name exists
/// @param policies whether a legacy DeploymentPolicy of the given name exists
public record LegacyRules(
    LegacyKind kind, Predicate<String> migrated, Function<String, PolicyPresence> policies) {

  private static final JsonMapper JSON = JsonMapper.shared();

  /// The longest name that fits into the operator's node annotation keys.
  private static final int MAX_NAME_LENGTH = 50;

  public Review onCreate(JsonNode object) {
    String name = Conversion.name(object);
    Review converted = validate(object);
    List<Violation> violations = new ArrayList<>(converted.violations());
    List<Warning> warnings = new ArrayList<>(converted.warnings());
    // The NodeWright rules skip the length check for a NodeWright created from a Skyhook, so that
    // existing Skyhooks can migrate. New Skyhooks are checked here instead.
    if (kind == LegacyKind.SKYHOOK && name.length() > MAX_NAME_LENGTH) {
      violations.add(
          new Violation(
              "V28",
              "metadata.name",
              "metadata.name must be no more than %d characters".formatted(MAX_NAME_LENGTH)));
    }
    if (migrated.test(name)) {
      warnings.add(
          new Warning(
              "W8",
              "%s already exists; it takes this spec only if it is an unedited mirror"
                  .formatted(target(name))));
    }
    return deprecated(object, new Review(converted.subject(), violations, warnings));
  }

  /// Reviews an update. An object that could not be mirrored stays editable, so it can be fixed.
  public Review onUpdate(JsonNode stored, JsonNode updated) {
    if (Conversion.terminating(updated)) {
      return Review.ACCEPTED;
    }
    boolean sameSpec = SpecFingerprint.of(stored).equals(SpecFingerprint.of(updated));
    boolean sameFlowControl =
        kind == LegacyKind.POLICY
            || Conversion.flowControl(stored).equals(Conversion.flowControl(updated));
    String name = Conversion.name(updated);
    if (!(sameSpec && sameFlowControl) && migrated.test(name)) {
      return deprecated(updated, readOnly(name, sameSpec ? "metadata.annotations" : "spec"));
    }
    return deprecated(updated, sameSpec ? Review.ACCEPTED : validate(updated));
  }

  /// Reviews the deletion of a legacy DeploymentPolicy, given all Skyhooks.
  public static Review onPolicyDelete(String name, JsonNode skyhooks) {
    List<String> users =
        skyhooks
            .valueStream()
            .filter(each -> each.at("/spec/deploymentPolicy").stringValue("").equals(name))
            .map(Conversion::name)
            .sorted()
            .toList();
    return users.isEmpty()
        ? Review.ACCEPTED
        : denied(
            "V51",
            "metadata.name",
            "cannot delete DeploymentPolicy \"%s\": still referenced by %d Skyhook(s): [%s]"
                .formatted(name, users.size(), String.join(" ", users)));
  }

  /// Why the object cannot be migrated as it is, one message per problem.
  public List<String> problems(JsonNode object) {
    List<String> problems = new ArrayList<>();
    validate(object)
        .violations()
        .forEach(each -> problems.add(each.path() + ": " + each.message()));
    if (object.at("/spec/pause").booleanValue(false)) {
      problems.add("spec.pause: this field is no longer read; use the pause annotation");
    }
    return problems;
  }

  private Review validate(JsonNode object) {
    try {
      Review review =
          switch (kind) {
            case SKYHOOK ->
                NodeWrightRules.onCreate(
                    decode(object, NodeWright.class),
                    new Surroundings(RecordedPackages.NONE, policies));
            case POLICY -> PolicyRules.onCreate(decode(object, DeploymentPolicy.class));
          };
      String subject = "validating %s \"%s\": ".formatted(kind.kind(), Conversion.name(object));
      return new Review(subject, review.violations(), review.warnings());
    } catch (JacksonException e) {
      String path =
          e.getPath().stream()
              .map(
                  step -> Objects.toString(step.getPropertyName(), String.valueOf(step.getIndex())))
              .collect(Collectors.joining("."));
      return denied("V26", path, "the value has the wrong type or is out of range");
    }
  }

  private <T> T decode(JsonNode object, Class<T> type) {
    return JSON.treeToValue(Conversion.target(kind, object), type);
  }

  private Review readOnly(String name, String path) {
    String destination =
        kind == LegacyKind.SKYHOOK ? kind.targetKind() : "the " + Keys.GROUP + " group";
    return denied(
        "V50",
        path,
        "%s %s \"%s\" is migrated to %s and is read-only; edit %s instead"
            .formatted(Keys.LEGACY_GROUP, kind.kind(), name, destination, target(name)));
  }

  private String target(String name) {
    return "%s.%s/%s".formatted(kind.targetPlural(), Keys.GROUP, name);
  }

  private Review deprecated(JsonNode object, Review review) {
    List<Warning> warnings = new ArrayList<>(review.warnings());
    warnings.addAll(Conversion.tagWarnings(object));
    warnings.addFirst(
        new Warning(
            "W8",
            "%s %s is deprecated; use %s %s (see \"kubectl nodewright migrate --help\" and the migration guide)"
                .formatted(
                    LegacyKind.API_VERSION, kind.kind(), Keys.GROUP_VERSION, kind.targetKind())));
    return new Review(review.subject(), review.violations(), warnings);
  }

  private static Review denied(String rule, String path, String message) {
    return new Review("", List.of(new Violation(rule, path, message)), List.of());
  }
}
