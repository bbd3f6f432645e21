package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.JobRetry;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Encodes and decodes the `inspections` of a node's `rollout_<name>` annotation.
final class InspectionResults {
  /// Accepts only a SHA-256 digest or an empty string, because the value becomes part of a Job's
  /// image reference.
  private static final Pattern DIGEST = Pattern.compile("(sha256:[0-9a-f]{64})?");

  private static final Pattern PACKAGE = Pattern.compile("[-a-z0-9]+\\|\\p{Graph}+");

  private InspectionResults() {}

  /// Malformed parts count as absent, so that their inspections run again.
  static NodeInspections read(JsonNode json) {
    SortedMap<PackageRef, PackageInspections> packages = new TreeMap<>();
    for (Map.Entry<String, JsonNode> each : json.properties()) {
      if (PACKAGE.matcher(each.getKey()).matches()) {
        packages.put(PackageRef.parse(each.getKey()), readPackage(each.getValue()));
      }
    }
    return packages.isEmpty() ? NodeInspections.NONE : new NodeInspections(packages);
  }

  private static PackageInspections readPackage(JsonNode json) {
    SortedMap<Inspection, InspectionResult> results = new TreeMap<>();
    for (Inspection kind : Inspection.values()) {
      JsonNode result = json.path(kind.word());
      InspectionOutcome outcome = InspectionOutcome.of(kind, result.path("result").stringValue(""));
      if (outcome != InspectionOutcome.NONE && !blamesFullNode(kind, result)) {
        results.put(
            kind,
            new InspectionResult(
                result.path("spec").stringValue(""),
                outcome,
                RolloutAnnotation.time(result.path("since")),
                RolloutAnnotation.time(result.path("at")),
                result.path("message").stringValue(""),
                result.has("updates")
                    ? new UpdateReport(strings(result.path("updates")))
                    : UpdateReport.NONE));
      }
    }
    SortedMap<String, String> pins = strings(json.path("pins"));
    pins.replaceAll((_, pin) -> UpdateReport.isPin(pin) ? pin : UpdateReport.NOTHING);
    SortedMap<String, String> images = strings(json.path("images"));
    images.values().removeIf(DIGEST.asMatchPredicate().negate());
    JsonNode repairs = json.path("repairs");
    return new PackageInspections(
        results,
        images,
        json.path("requested").longValue(0),
        json.path("answered").longValue(0),
        new Repairs(
            Math.max(0, repairs.path("count").intValue(0)),
            repairs.path("running").booleanValue(false),
            RolloutAnnotation.time(repairs.path("last")),
            RolloutAnnotation.time(repairs.path("round")),
            repairs.path("verified").booleanValue(false)),
        pins);
  }

  private static SortedMap<String, String> strings(JsonNode json) {
    SortedMap<String, String> all = new TreeMap<>();
    json.properties().forEach(each -> all.put(each.getKey(), each.getValue().stringValue("")));
    return all;
  }

  /// Earlier releases stored a node's lack of room as a package that cannot run there, with the
  /// kubelet's reason first. That would keep the node from being drained for room.
  private static boolean blamesFullNode(Inspection kind, JsonNode result) {
    return kind == Inspection.NEEDS_INTERRUPT
        && result.path("result").stringValue("").equals(InspectionOutcome.INVALID.word())
        && JobRetry.lacksCapacity(result.path("message").stringValue(""));
  }

  static void write(NodeInspections inspections, ObjectNode json) {
    inspections.packages().forEach((ref, each) -> write(each, json.putObject(ref.key())));
  }

  private static void write(PackageInspections stored, ObjectNode json) {
    stored.results().forEach((kind, result) -> write(result, json.putObject(kind.word())));
    stored
        .pulledImages()
        .forEach((image, digest) -> json.withObjectProperty("images").put(image, digest));
    stored.pins().forEach((id, pin) -> json.withObjectProperty("pins").put(id, pin));
    if (stored.requested() != 0) {
      json.put("requested", stored.requested());
    }
    if (stored.answered() != 0) {
      json.put("answered", stored.answered());
    }
    Repairs repairs = stored.repairs();
    if (!repairs.equals(Repairs.NONE)) {
      json.putObject("repairs")
          .put("count", repairs.count())
          .put("running", repairs.running())
          .put("last", Times.text(repairs.last()))
          .put("round", Times.text(repairs.round()))
          .put("verified", repairs.verified());
    }
  }

  private static void write(InspectionResult result, ObjectNode json) {
    json.put("spec", result.specHash())
        .put("result", result.outcome().word())
        .put("since", Times.text(result.since()))
        .put("at", Times.text(result.at()));
    result
        .updates()
        .values()
        .forEach((name, value) -> json.withObjectProperty("updates").put(name, value));
    if (!result.message().isEmpty()) {
      json.put("message", result.message());
    }
  }
}
