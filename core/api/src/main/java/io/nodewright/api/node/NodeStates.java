package io.nodewright.api.node;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PendingWork;
import java.io.StringWriter;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Encodes and decodes a node's `nodeState_<name>` annotation, which holds each package's stage and
/// state.
public final class NodeStates {

  static final JsonFactory JSON = new JsonFactory();

  private NodeStates() {}

  /// Parses the annotation. JSON `null` reads as empty, and malformed text gives
  /// [NodeState.Unreadable] with the first error.
  public static NodeState read(String text) {
    return new NodeStateReader(text).read();
  }

  /// Serializes the state canonically, with no whitespace and entries sorted by key. Each entry has
  /// NVIDIA NodeWright's fields first, then ours, then any unknown ones.
  public static String write(NodeState.Known state) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
      json.writeStartObject();
      for (Map.Entry<PackageRef, PackageRecord> entry : state.entries().entrySet()) {
        json.writeName(entry.getKey().key());
        write(json, entry.getValue());
      }
      json.writeEndObject();
    } catch (JacksonException e) {
      throw new IllegalStateException("a record could not be written: " + state, e);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, PackageRecord each) {
    json.writeStartObject();
    json.writeStringProperty("name", each.ref().name());
    json.writeStringProperty("version", each.ref().version());
    json.writeStringProperty("image", each.image());
    writeIfSet(json, "containerSHA", each.containerSha());
    json.writeStringProperty("stage", each.stage().word());
    json.writeStringProperty("state", each.state().word());
    if (each.restarts() != 0) {
      json.writeNumberProperty("restarts", each.restarts());
    }
    if (each.interruptPending()) {
      json.writeBooleanProperty("interruptPending", true);
    }
    if (each.sequence() != 0) {
      json.writeNumberProperty(PackageRecordReader.SEQUENCE, each.sequence());
    }
    PendingWork pending = each.pending();
    writeIfSet(json, PackageRecordReader.CONFIG_DIGEST, each.configDigest());
    writeIfSet(json, PackageRecordReader.CHANGED_KEYS, String.join(",", pending.changedKeys()));
    writeIfSet(json, PackageRecordReader.INTERRUPT_ID, pending.interruptId());
    writeIfSet(json, PackageRecordReader.INSTALLED_VERSION, pending.replaces().version());
    writeIfSet(json, PackageRecordReader.INSTALLED_IMAGE, pending.replaces().image());
    writeIfSet(json, PackageRecordReader.INSTALLED_SHA, pending.replaces().containerSha());
    if (pending.firstStage()) {
      json.writeBooleanProperty(PackageRecordReader.FIRST_STAGE, true);
    }
    each.unknownMembers()
        .forEach(
            (name, raw) -> {
              json.writeName(name);
              json.writeRawValue(raw);
            });
    json.writeEndObject();
  }

  private static void writeIfSet(JsonGenerator json, String name, String value) {
    if (!value.isEmpty()) {
      json.writeStringProperty(name, value);
    }
  }
}
