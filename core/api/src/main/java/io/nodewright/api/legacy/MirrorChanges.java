package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.FieldManagers;
import io.nodewright.api.value.Times;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Which of a legacy object (the source) and its mirror (the target) still has the mirrored spec.
record MirrorChanges(LegacyKind kind, JsonNode source, JsonNode target) {

  /// Whether the source was updated in place since it was mirrored.
  boolean sourceIsNewer() {
    return mirroredGeneration()
        .filter(mirrored -> Conversion.generation(source) > mirrored)
        .isPresent();
  }

  boolean sourceUnchanged() {
    return hash().isEmpty() ? sameSourceObject() : hasMirroredSpec(source);
  }

  boolean targetUnedited() {
    return hash().isEmpty() ? onlyTheOperatorWrote() : hasMirroredSpec(target);
  }

  /// Empty on a mirror from release 0.21, which leaves only the metadata to judge by.
  private String hash() {
    return Conversion.annotation(target, Keys.MIRRORED_SPEC);
  }

  private boolean hasMirroredSpec(JsonNode object) {
    return hash().equals(SpecFingerprint.of(object))
        || EarlierFingerprint.matches(hash(), kind, object);
  }

  /// A source that was deleted and created again is younger than its mirror.
  private boolean sameSourceObject() {
    return mirroredGeneration().equals(Optional.of(Conversion.generation(source)))
        && created(source)
            .flatMap(first -> created(target).filter(then -> !then.isBefore(first)))
            .isPresent();
  }

  /// Generation 1 alone is no proof: an edited mirror has it again once it is replaced or restored.
  /// Velero restores the field managers too.
  private boolean onlyTheOperatorWrote() {
    return Conversion.generation(target) == 1
        && !target.at("/metadata/labels").has("velero.io/restore-name")
        && target
            .at("/metadata/managedFields")
            .valueStream()
            .filter(entry -> entry.path("fieldsV1").has("f:spec"))
            .map(entry -> entry.path("manager").stringValue(""))
            .toList()
            .equals(List.of(FieldManagers.OPERATOR));
  }

  private Optional<Long> mirroredGeneration() {
    return Optional.of(Conversion.annotation(target, Keys.MIRRORED_GENERATION))
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::valueOf);
  }

  private static Optional<Instant> created(JsonNode object) {
    return Times.parse(object.at("/metadata/creationTimestamp").stringValue(""));
  }
}
