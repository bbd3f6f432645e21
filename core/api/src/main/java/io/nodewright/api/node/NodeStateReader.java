package io.nodewright.api.node;

import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/// Parses a node's `nodeState_<name>` annotation.
final class NodeStateReader {

  private final String text;

  NodeStateReader(String text) {
    this.text = text;
  }

  NodeState read() {
    if (text.isBlank()) {
      return new NodeState.Unreadable("the text is empty; an empty record is {}");
    }
    try (JsonParser json = NodeStates.JSON.createParser(ObjectReadContext.empty(), text)) {
      NodeState state = whole(json);
      return json.nextToken() == null
          ? state
          : new NodeState.Unreadable("there is text after the JSON object");
    } catch (MalformedStateException e) {
      return new NodeState.Unreadable(e.problem);
    } catch (JacksonException e) {
      return new NodeState.Unreadable("not JSON: " + e.getOriginalMessage());
    }
  }

  private NodeState whole(JsonParser json) {
    JsonToken first = json.nextToken();
    if (first == JsonToken.VALUE_NULL) {
      return NodeState.EMPTY;
    }
    if (first != JsonToken.START_OBJECT) {
      throw new MalformedStateException("not a JSON object");
    }
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>();
    for (String key = json.nextName(); key != null; key = json.nextName()) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw new MalformedStateException("\"" + key + "\" is not an object");
      }
      PackageRecord entry = new PackageRecordReader(text, key).read(json);
      entries.put(entry.ref(), entry);
    }
    return entries.isEmpty() ? NodeState.EMPTY : new NodeState.Known(entries);
  }

  /// Aborts parsing; caught in [#read()].
  static final class MalformedStateException extends RuntimeException {
    private final String problem;

    MalformedStateException(String problem) {
      super(problem, null, false, false);
      this.problem = problem;
    }
  }
}
