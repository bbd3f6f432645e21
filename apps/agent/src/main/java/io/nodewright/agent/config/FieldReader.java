package io.nodewright.agent.config;

import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonPointer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the fields of one JSON object in config.json. An invalid field yields a finding and an
/// empty value, so that all errors are reported together. A config with errors is never run.
record FieldReader(Json.Obj object, String pointer, Findings findings) {

  /// Reports missing required fields as errors and unknown fields as warnings.
  void expectFields(List<String> required, List<String> optional) {
    for (String name : required) {
      if (!object.fields().containsKey(name)) {
        findings.error(
            FindingCode.MISSING_FIELD,
            pointer,
            "required property \"" + name + "\" is missing",
            name);
      }
    }
    for (String name : object.fields().keySet()) {
      if (!required.contains(name) && !optional.contains(name)) {
        findings.warn(
            FindingCode.UNKNOWN_FIELD,
            JsonPointer.field(pointer, name),
            "unknown field, ignored",
            name);
      }
    }
  }

  String text(String name) {
    Json value = object.fields().get(name);
    return value == null ? "" : text(value, JsonPointer.field(pointer, name));
  }

  boolean bool(String name) {
    Json value = object.fields().get(name);
    if (value instanceof Json.Bool(boolean truth)) {
      return truth;
    }
    expected(name, value, "boolean");
    return false;
  }

  List<String> texts(String name) {
    List<String> texts = new ArrayList<>();
    List<Json> items = items(name);
    for (int i = 0; i < items.size(); i++) {
      texts.add(text(items.get(i), JsonPointer.item(JsonPointer.field(pointer, name), i)));
    }
    return texts;
  }

  List<Long> integers(String name) {
    List<Long> integers = new ArrayList<>();
    List<Json> items = items(name);
    for (int i = 0; i < items.size(); i++) {
      integers.add(integer(items.get(i), JsonPointer.item(JsonPointer.field(pointer, name), i)));
    }
    return integers;
  }

  List<Json> items(String name) {
    Json value = object.fields().get(name);
    if (value instanceof Json.Arr(List<Json> items)) {
      return items;
    }
    expected(name, value, "array");
    return List.of();
  }

  SortedMap<String, String> textMap(String name) {
    SortedMap<String, String> map = new TreeMap<>();
    Json value = object.fields().get(name);
    if (value instanceof Json.Obj texts) {
      String at = JsonPointer.field(pointer, name);
      texts
          .fields()
          .forEach(
              (key, item) -> {
                map.put(key, text(item, JsonPointer.field(at, key)));
                if (key.isEmpty() || key.indexOf('=') >= 0 || key.indexOf('\0') >= 0) {
                  // A name such as "A=b" would set a different variable, possibly a reserved one.
                  findings.error(
                      FindingCode.VARIABLE_NAME,
                      at,
                      "\"" + key + "\" is not a valid variable name");
                }
              });
    } else {
      expected(name, value, "object");
    }
    return map;
  }

  Json.Obj object(String name) {
    Json value = object.fields().get(name);
    if (value instanceof Json.Obj found) {
      return found;
    }
    expected(name, value, "object");
    return new Json.Obj(Map.of());
  }

  private void expected(String name, @Nullable Json value, String type) {
    if (value != null) {
      findings.error(
          FindingCode.WRONG_TYPE, JsonPointer.field(pointer, name), type + " expected", type);
    }
  }

  private String text(Json value, String at) {
    if (!(value instanceof Json.Text(String text))) {
      findings.error(FindingCode.WRONG_TYPE, at, "text expected", "text");
      return "";
    }
    if (text.indexOf('\0') >= 0) {
      findings.error(
          FindingCode.NUL_CHARACTER, at, "contains a NUL character"); // invalid in C strings
    }
    return text;
  }

  /// Accepts any number with an integral value, including `0.0` and `1e2`.
  private long integer(Json value, String at) {
    if (value instanceof Json.Num(String literal)) {
      try {
        BigDecimal number = new BigDecimal(literal);
        boolean small = (long) number.precision() - number.scale() <= 18 && number.scale() <= 1000;
        if (small && number.stripTrailingZeros().scale() <= 0) {
          return number.longValueExact();
        }
      } catch (NumberFormatException e) {
        findings.error(FindingCode.WRONG_TYPE, at, "integer expected", "integer");
        return 0;
      }
    }
    findings.error(FindingCode.WRONG_TYPE, at, "integer expected", "integer");
    return 0;
  }
}
