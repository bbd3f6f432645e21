package io.nodewright.agent.config;

import io.nodewright.agent.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/// One version of the config.json schema. To add a version, write a reader and append an entry to
/// the list of known versions.
///
/// @param name the value of `schema_version`
/// @param toNext migrates a document to the next version; the identity for the latest
record SchemaVersion(
    String name, BiConsumer<Json.Obj, Findings> check, UnaryOperator<Json.Obj> toNext) {

  /// Oldest first.
  private static final List<SchemaVersion> KNOWN =
      List.of(new SchemaVersion("v1", SchemaV1::read, UnaryOperator.identity()));

  /// The named version and all later ones, oldest first; empty if the name is unknown.
  static Optional<List<SchemaVersion>> from(String name) {
    for (int i = 0; i < KNOWN.size(); i++) {
      if (KNOWN.get(i).name.equals(name)) {
        return Optional.of(KNOWN.subList(i, KNOWN.size()));
      }
    }
    return Optional.empty();
  }

  boolean newest() {
    return KNOWN.getLast().name.equals(name);
  }

  static String known() {
    List<String> names = new ArrayList<>();
    for (SchemaVersion version : KNOWN) {
      names.add(version.name);
    }
    return String.join(", ", names);
  }
}
