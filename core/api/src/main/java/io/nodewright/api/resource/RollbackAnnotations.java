package io.nodewright.api.resource;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.revision.AutomaticRollback;
import io.nodewright.engine.revision.RevisionAnnotations;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The annotations of a NodeWright that concern its revisions.
public final class RollbackAnnotations {
  private static final JsonMapper JSON = new JsonMapper();

  private RollbackAnnotations() {}

  /// Parses the revision annotations among a NodeWright's `annotations`. A malformed one counts as
  /// absent.
  public static RevisionAnnotations read(Map<String, String> annotations) {
    return new RevisionAnnotations(
        NullDefaults.text(annotations.get(Keys.ROLLBACK_TO)).strip(),
        NullDefaults.text(annotations.get(Keys.APPROVED)),
        automatic(annotations.get(Keys.ROLLED_BACK)),
        Stream.of(NullDefaults.text(annotations.get(Keys.DISMISSED)).split(",", -1))
            .map(String::strip)
            .filter(uid -> !uid.isEmpty())
            .toList());
  }

  private static AutomaticRollback automatic(@Nullable String text) {
    if (text == null) {
      return AutomaticRollback.NONE;
    }
    try {
      JsonNode json = JSON.readTree(text);
      return new AutomaticRollback(
          json.path("from").stringValue(""),
          json.path("to").stringValue(""),
          json.path("cause").stringValue(""));
    } catch (JacksonException _) {
      return AutomaticRollback.NONE;
    }
  }

  /// The value of [Keys#ROLLED_BACK] for a merge patch, where null removes the annotation.
  static @Nullable String write(AutomaticRollback rollback) {
    return rollback.equals(AutomaticRollback.NONE)
        ? null
        : JSON.createObjectNode()
            .put("from", rollback.from())
            .put("to", rollback.to())
            .put("cause", rollback.cause())
            .toString();
  }
}
