package io.nodewright.api.node;

import io.nodewright.api.node.NodeStateReader.MalformedStateException;
import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PendingWork;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Parses one package's entry in the `nodeState` annotation. A `null` field counts as absent, as it
/// does in upstream (NVIDIA NodeWright).
final class PackageRecordReader {

  /// Not in upstream's format. If a package has several entries, the highest sequence is current.
  static final String SEQUENCE = "sequence";

  /// Not in upstream's format. Identifies the `configMap` contents that the package ran with.
  static final String CONFIG_DIGEST = "configDigest";

  // This field and the following ones make up [PendingWork].
  static final String CHANGED_KEYS = "changedKeys";
  static final String INTERRUPT_ID = "interruptID";
  static final String INSTALLED_VERSION = "installedVersion";
  static final String INSTALLED_IMAGE = "installedImage";
  static final String INSTALLED_SHA = "installedSHA";
  static final String FIRST_STAGE = "firstStage";

  private final String text;
  private final String key;
  private final SortedMap<String, String> unknown = new TreeMap<>();
  private String name = "";
  private String version = "";
  private String image = "";
  private String containerSha = "";
  private String stage = "";
  private String state = "";
  private int restarts;
  private boolean interruptPending;
  private boolean firstStage;
  private int sequence;
  private String configDigest = "";
  private String changedKeys = "";
  private String interruptId = "";
  private String installedVersion = "";
  private String installedImage = "";
  private String installedSha = "";

  /// @param text the whole annotation, from which unknown fields are copied verbatim
  /// @param key the entry's key, `name|version`
  PackageRecordReader(String text, String key) {
    this.text = text;
    this.key = key;
  }

  /// Consumes the entry's JSON object. The parser must be at its opening brace.
  PackageRecord read(JsonParser json) {
    for (String field = json.nextName(); field != null; field = json.nextName()) {
      json.nextToken();
      if (json.currentToken() == JsonToken.VALUE_NULL && known(field)) {
        continue;
      }
      read(json, field);
    }
    require("name", name);
    require("version", version);
    require("stage", stage);
    require("state", state);
    return record();
  }

  private static boolean known(String field) {
    return switch (field) {
      case "name",
          "version",
          "image",
          "containerSHA",
          "stage",
          "state",
          "restarts",
          "interruptPending",
          CONFIG_DIGEST,
          CHANGED_KEYS,
          INTERRUPT_ID,
          INSTALLED_VERSION,
          INSTALLED_IMAGE,
          FIRST_STAGE,
          INSTALLED_SHA ->
          true;
      default -> false;
    };
  }

  private void read(JsonParser json, String field) {
    switch (field) {
      case "name" -> name = string(json, field);
      case "version" -> version = string(json, field);
      case "image" -> image = string(json, field);
      case "containerSHA" -> containerSha = string(json, field);
      case "stage" -> stage = string(json, field);
      case "state" -> state = string(json, field);
      case "restarts" -> restarts = count(json);
      case "interruptPending" -> interruptPending = flag(json, field);
      case FIRST_STAGE -> firstStage = flag(json, field);
      case SEQUENCE -> sequence(json);
      case CONFIG_DIGEST -> configDigest = string(json, field);
      case CHANGED_KEYS -> changedKeys = string(json, field);
      case INTERRUPT_ID -> interruptId = string(json, field);
      case INSTALLED_VERSION -> installedVersion = string(json, field).strip();
      case INSTALLED_IMAGE -> installedImage = string(json, field);
      case INSTALLED_SHA -> installedSha = string(json, field);
      default -> unknown.put(field, raw(json));
    }
  }

  private PackageRecord record() {
    if (!key.equals(name + "|" + version)) {
      throw malformed("the key disagrees with name \"" + name + "\", version \"" + version + "\"");
    }
    Stage stageRead =
        Stage.of(stage).orElseThrow(() -> malformed("\"" + stage + "\" is not a stage"));
    StageState stateRead =
        StageState.of(state).orElseThrow(() -> malformed("\"" + state + "\" is not a state"));
    try {
      return new PackageRecord(
          new PackageRef(name, version),
          image,
          containerSha,
          stageRead,
          stateRead,
          restarts,
          interruptPending,
          sequence,
          unknown,
          configDigest,
          pending());
    } catch (IllegalArgumentException e) {
      throw malformed(String.valueOf(e.getMessage()));
    }
  }

  private PendingWork pending() {
    return new PendingWork(
        new TreeSet<>(changedKeys.isEmpty() ? List.of() : List.of(changedKeys.split(",", -1))),
        interruptId,
        new InstalledVersion(installedVersion, installedImage, installedSha),
        firstStage);
  }

  private void require(String field, String value) {
    if (value.isEmpty()) {
      throw malformed(field + " is missing");
    }
  }

  private String string(JsonParser json, String field) {
    if (json.currentToken() != JsonToken.VALUE_STRING) {
      throw malformed(field + " is not a string");
    }
    return json.getString();
  }

  private int count(JsonParser json) {
    if (json.currentToken() != JsonToken.VALUE_NUMBER_INT
        || json.getNumberType() != JsonParser.NumberType.INT) {
      throw malformed("restarts is not a whole number");
    }
    return Math.max(0, json.getIntValue());
  }

  /// Reads `sequence`. Any value but a positive integer is preserved as an unknown field, because
  /// upstream's format does not reserve the name.
  private void sequence(JsonParser json) {
    boolean ours =
        json.currentToken() == JsonToken.VALUE_NUMBER_INT
            && json.getNumberType() == JsonParser.NumberType.INT
            && json.getIntValue() > 0;
    if (ours) {
      sequence = json.getIntValue();
    } else {
      unknown.put(SEQUENCE, raw(json));
    }
  }

  private boolean flag(JsonParser json, String field) {
    return switch (json.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      default -> throw malformed(field + " is not true or false");
    };
  }

  /// The value's source text, so that a newer release's numbers and escapes are preserved exactly.
  private String raw(JsonParser json) {
    int start = (int) json.currentTokenLocation().getCharOffset();
    json.finishToken();
    json.skipChildren();
    return text.substring(start, (int) json.currentLocation().getCharOffset());
  }

  private MalformedStateException malformed(String problem) {
    return new MalformedStateException("\"" + key + "\": " + problem);
  }
}
