package io.nodewright.cli.migrate;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Converts parsed YAML to the JSON that kubectl would send. The parser implements YAML 1.2, but
/// kubectl reads 1.1, which has merge keys, octal numbers, and `yes` and `no` as booleans.
final class YamlToJson {
  private static final int MAX_VALUES = 1_000_000;
  private static final int MAX_DEPTH = 100;
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final Pattern INTEGER =
      Pattern.compile("[-+]?(0[0-7]{0,18}|[1-9]\\d{0,17}|0x\\p{XDigit}{1,15})");
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][-+]?\\d{1,2})?");

  private final YamlEditor source;
  private int values;

  YamlToJson(YamlEditor source) {
    this.source = source;
  }

  JsonNode convert(Node document) {
    return convert(document, 0);
  }

  private JsonNode convert(Node node, int depth) {
    if (++values > MAX_VALUES || depth > MAX_DEPTH) {
      throw source.failure(node, "the YAML is too large or too deeply nested; check its aliases");
    }
    if (node instanceof ScalarNode scalar) {
      return scalar.isPlain() ? plain(scalar.getValue()) : JSON.stringNode(scalar.getValue());
    }
    if (node instanceof MappingNode mapping) {
      source.requireUniqueKeys(mapping);
      ObjectNode object = JSON.objectNode();
      for (NodeTuple entry : YamlNodes.entries(mapping)) {
        object.putIfAbsent(YamlNodes.key(entry), convert(entry.getValueNode(), depth + 1));
      }
      return object;
    }
    ArrayNode array = JSON.arrayNode();
    YamlNodes.items(node).forEach(item -> array.add(convert(item, depth + 1)));
    return array;
  }

  private static JsonNode plain(String text) {
    if (INTEGER.matcher(text).matches()) {
      return JSON.numberNode(Long.decode(text));
    }
    if (DECIMAL.matcher(text).matches()) {
      BigDecimal number = new BigDecimal(text).stripTrailingZeros();
      return number.scale() > 0 ? JSON.numberNode(number) : JSON.numberNode(number.toBigInteger());
    }
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> JSON.nullNode();
      case "true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON", "y", "Y" ->
          JSON.booleanNode(true);
      case "false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF", "n", "N" ->
          JSON.booleanNode(false);
      default -> JSON.stringNode(text);
    };
  }
}
