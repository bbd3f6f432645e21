package io.nodewright.api.node;

import io.nodewright.api.value.Times;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Interns the strings, timestamps and parsed states that many nodes have in common, which saves
/// memory and parsing in a large cluster. Each map is cleared when it reaches its size limit.
final class NodeValueInterner {

  private static final int MAX_STRINGS = 16_384;
  private static final int MAX_STATES = 4_096;
  private static final int MAX_STATE_LENGTH = 16_384;

  private final Map<String, String> texts = new ConcurrentHashMap<>();
  private final Map<String, Instant> times = new ConcurrentHashMap<>();
  private final Map<String, ParsedAnnotation<NodeState>> states = new ConcurrentHashMap<>();

  String text(String text) {
    if (texts.size() >= MAX_STRINGS) {
      texts.clear();
    }
    String first = texts.putIfAbsent(text, text);
    return first == null ? text : first;
  }

  /// Parses a timestamp. Returns `Instant.EPOCH` if it is malformed.
  Instant time(String text) {
    Instant known = times.get(text);
    if (known != null) {
      return known;
    }
    Instant read = Times.parse(text).orElse(Instant.EPOCH);
    if (times.size() >= MAX_STRINGS) {
      times.clear();
    }
    times.put(text, read);
    return read;
  }

  /// Parses a `nodeState` annotation, reusing the result for identical text.
  ParsedAnnotation<NodeState> state(String text) {
    ParsedAnnotation<NodeState> known = states.get(text);
    if (known != null) {
      return known;
    }
    ParsedAnnotation<NodeState> read = new ParsedAnnotation<>(text, NodeStates.read(text));
    if (text.length() <= MAX_STATE_LENGTH) {
      if (states.size() >= MAX_STATES) {
        states.clear();
      }
      states.put(text, read);
    }
    return read;
  }
}
