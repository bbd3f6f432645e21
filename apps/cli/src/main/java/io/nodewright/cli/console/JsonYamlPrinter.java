package io.nodewright.cli.console;

import java.util.regex.Pattern;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/// Prints machine-readable output as JSON or YAML, laid out as kubectl does.
public final class JsonYamlPrinter {

  private JsonYamlPrinter() {}

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  public static void print(Console console, OutputFormat format, JsonNode document) {
    console.text(format == OutputFormat.YAML ? yaml(document) : json(document));
  }

  /// JSON with two-space indentation and a final newline.
  public static String json(JsonNode document) {
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
            .withObjectEmptySeparator("")
            .withArrayEmptySeparator("");
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(separators)
            .withObjectIndenter(indenter)
            .withArrayIndenter(indenter);
    return JsonMapper.shared().writer().with(printer).writeValueAsString(document) + "\n";
  }

  /// YAML in block style.
  public static String yaml(JsonNode document) {
    return yaml(document, new QuotingChecker(false));
  }

  /// Like [#yaml(JsonNode)], but keeps multi-line strings readable, as in a hand-written manifest.
  public static String manifest(JsonNode document) {
    return yaml(document, new QuotingChecker(true));
  }

  private static String yaml(JsonNode document, QuotingChecker quoting) {
    YAMLFactory factory =
        YAMLFactory.builder()
            .stringQuotingChecker(quoting)
            .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .build();
    return new YAMLMapper(factory).writeValueAsString(document);
  }

  /// Quotes more strings than Jackson does, because Kubernetes reads `1_0` and `1:30` as numbers.
  private static final class QuotingChecker extends StringQuotingChecker {
    private static final long serialVersionUID = 1L;
    private static final Pattern PLAIN =
        Pattern.compile("(?i)(?!(null|true|false|yes|no|on|off|y|n)$)[a-z][\\w./-]*");

    private final boolean literalBlocks;

    QuotingChecker(boolean literalBlocks) {
      this.literalBlocks = literalBlocks;
    }

    @Override
    public boolean needToQuoteName(String name) {
      return !PLAIN.matcher(name).matches();
    }

    @Override
    public boolean needToQuoteValue(String value) {
      return !PLAIN.matcher(value).matches() && !(literalBlocks && value.contains("\n"));
    }
  }
}
