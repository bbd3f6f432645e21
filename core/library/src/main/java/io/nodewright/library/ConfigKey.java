package io.nodewright.library;

import com.google.re2j.Pattern;
import java.util.Locale;

/// A `configMap` key of a library package, or a family of keys such as `service_NAME.conf`.
public final class ConfigKey {

  enum Format {
    LINES,
    VALUE,
    UNIT,
    TOML,
    TEXT
  }

  private final SchemaParagraph schema;
  private final Pattern name;
  private final Pattern line;
  private final Pattern forbidden;
  private final Format format;

  ConfigKey(SchemaParagraph schema) {
    this.schema = schema;
    this.name = Pattern.compile(schema.get("Name"));
    this.line = Pattern.compile(schema.get("Line"));
    this.forbidden = Pattern.compile(schema.get("Forbidden"));
    this.format = Format.valueOf(schema.get("Format").toUpperCase(Locale.ROOT));
  }

  /// The key's name. In a family of keys, `NAME` stands for the variable part.
  public String title() {
    return schema.get("Key");
  }

  /// The key as a pattern of `configInterrupts`.
  public String glob() {
    return title().replace("NAME", "*");
  }

  public String description() {
    return schema.get("Description");
  }

  public String exampleKey() {
    return title().replace("NAME", schema.get("Example-Name"));
  }

  public String example() {
    return schema.get("Example");
  }

  /// The type of interrupt that a change may need; empty if none.
  public String interrupt() {
    return schema.get("Interrupt");
  }

  /// The key whose lines must refer to this one; empty if there is none.
  String listedIn() {
    return schema.get("Listed-In");
  }

  public boolean matches(String key) {
    return name.matches(key);
  }

  boolean accepts(String text) {
    return line.matches(text);
  }

  boolean forbids(String text) {
    return forbidden.matches(text);
  }

  Format format() {
    return format;
  }

  SchemaParagraph schema() {
    return schema;
  }
}
