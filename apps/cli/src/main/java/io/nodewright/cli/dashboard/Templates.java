package io.nodewright.cli.dashboard;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/// The bundled assets and Mustache templates. Every value is HTML-escaped.
final class Templates {
  private static final Mustache.Compiler COMPILER =
      Mustache.compiler()
          .emptyStringIsFalse(true)
          .zeroIsFalse(true)
          .withFormatter(
              value ->
                  value instanceof Integer count
                      ? String.format(Locale.ROOT, "%,d", count)
                      : String.valueOf(value))
          .withLoader(name -> new StringReader(asset(name + ".mustache")));
  private static final Map<String, Template> COMPILED = new ConcurrentHashMap<>();

  private Templates() {}

  static String render(String name, Object model) {
    return COMPILED
        .computeIfAbsent(name, _ -> COMPILER.compile(asset(name + ".mustache")))
        .execute(model);
  }

  static String asset(String name) {
    try (InputStream in = Objects.requireNonNull(Templates.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
