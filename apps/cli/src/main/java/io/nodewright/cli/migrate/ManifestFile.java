package io.nodewright.cli.migrate;

import io.nodewright.cli.console.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A manifest's text, with what is needed to write it back in the same encoding.
///
/// @param name the path as given, or [#STDIN]
/// @param text the content without a byte order mark
public record ManifestFile(String name, String text, Charset charset, boolean byteOrderMark) {

  /// The file name that means standard input.
  public static final String STDIN = "-";

  private static final int MAX_MIB = 8;
  private static final String BOM = "\uFEFF";

  /// Reads a file, standard input, or the YAML and JSON files directly in a directory.
  public static List<ManifestFile> read(String name) {
    return read(name, 1);
  }

  /// Like [#read(String)], with the subdirectories that are not hidden.
  public static List<ManifestFile> readTree(String name) {
    return read(name, Integer.MAX_VALUE);
  }

  private static List<ManifestFile> read(String name, int depth) {
    try {
      if (name.equals(STDIN)) {
        return List.of(decode(name, System.in));
      }
      if (Files.isDirectory(Path.of(name))) {
        return readDirectory(Path.of(name), depth);
      }
      try (InputStream in = Files.newInputStream(Path.of(name))) {
        return List.of(decode(name, in));
      }
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      throw new Failure("cannot read %s: %s".formatted(name, describe(e)));
    }
  }

  /// Replaces the file's content atomically, keeping its permissions and any symbolic link to it.
  public void write(String content) {
    try {
      Path file = Path.of(name).toRealPath();
      Path temporary = file.resolveSibling("." + UUID.randomUUID() + ".tmp");
      try {
        Files.copy(file, temporary, StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(temporary, byteOrderMark ? BOM + content : content, charset);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw new Failure("cannot write %s: %s".formatted(name, describe(e)));
    }
  }

  /// Passes each document to `action`, with its file and line.
  ///
  /// @throws Failure if the text is not YAML
  public void forEachDocument(BiConsumer<String, JsonNode> action) {
    forEachWithLines((lines, json) -> action.accept(lines.of("", 0), json));
  }

  /// Like [#forEachDocument], with the line of every field.
  public void forEachWithLines(BiConsumer<FieldLines, JsonNode> action) {
    YamlEditor editor = new YamlEditor(displayName(), text);
    YamlToJson converter = new YamlToJson(editor);
    editor.forEachDocument(
        document ->
            action.accept(new FieldLines(displayName(), document), converter.convert(document)));
  }

  public String displayName() {
    return name.equals(STDIN) ? "stdin" : name;
  }

  private static List<ManifestFile> readDirectory(Path directory, int depth) throws IOException {
    try (Stream<Path> entries = Files.walk(directory, depth, FileVisitOption.FOLLOW_LINKS)) {
      List<String> names =
          entries
              .filter(Files::isRegularFile)
              .filter(file -> !directory.relativize(file).toString().matches("(.*/)?[.].*/.*"))
              .map(Path::toString)
              .filter(each -> each.matches("(?i).*\\.(yaml|yml|json)"))
              .sorted()
              .toList();
      if (names.isEmpty()) {
        throw new IOException("the directory has no .yaml, .yml or .json file");
      }
      return names.stream().flatMap(each -> read(each).stream()).toList();
    }
  }

  private static ManifestFile decode(String name, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_MIB << 20);
    if (in.read() >= 0) {
      throw new IOException("it is larger than %d MiB; split it".formatted(MAX_MIB));
    }
    Charset charset =
        switch (bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar()) {
          case 0xFEFF -> StandardCharsets.UTF_16BE;
          case 0xFFFE -> StandardCharsets.UTF_16LE;
          default -> StandardCharsets.UTF_8;
        };
    String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    boolean marked = text.startsWith(BOM);
    return new ManifestFile(name, marked ? text.substring(1) : text, charset, marked);
  }

  private static String describe(Exception failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "no such file";
      case AccessDeniedException _ -> "permission denied";
      case CharacterCodingException _ -> "it is not UTF-8 text; save it as UTF-8";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
