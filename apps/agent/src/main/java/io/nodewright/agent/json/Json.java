package io.nodewright.agent.json;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// One JSON value.
public sealed interface Json {

  /// An object. Fields keep their document order, and a duplicate key keeps its last value.
  record Obj(Map<String, Json> fields) implements Json {
    public Obj {
      fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }
  }

  record Arr(List<Json> items) implements Json {
    public Arr {
      items = List.copyOf(items);
    }
  }

  /// A string, unescaped.
  record Text(String value) implements Json {}

  /// A number, kept as its source text (such as `0.0`) for the caller to interpret.
  record Num(String literal) implements Json {}

  record Bool(boolean value) implements Json {}

  record Null() implements Json {}
}
