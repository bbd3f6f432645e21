package io.nodewright.cli.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/// A Markdown file in the repository.
record MarkdownPage(Path path) {
  static final Path ROOT =
      Path.of(System.getProperty("project.root", "../..")).toAbsolutePath().normalize();

  static List<MarkdownPage> all() {
    return Stream.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs", "samples")
        .flatMap(start -> files(start, ".md").stream())
        .map(MarkdownPage::new)
        .toList();
  }

  /// Files at or below `start`, which is relative to the repository.
  static List<Path> files(String start, String suffix) {
    try (Stream<Path> files = Files.walk(ROOT.resolve(start))) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The anchor that GitHub gives a heading.
  static String anchor(String heading) {
    return heading.strip().toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
  }

  List<String> anchors() {
    return nodes(Heading.class)
        .map(TextContentRenderer.builder().build()::render)
        .map(MarkdownPage::anchor)
        .toList();
  }

  Stream<String> codeBlocks(String language) {
    return nodes(FencedCodeBlock.class)
        .filter(block -> language.equals(block.getInfo()))
        .map(FencedCodeBlock::getLiteral);
  }

  <T extends Node> Stream<T> nodes(Class<T> type) {
    return descendants(Parser.builder().build().parse(read(path)))
        .filter(type::isInstance)
        .map(type::cast);
  }

  private static Stream<Node> descendants(Node parent) {
    return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext)
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  @Override
  public String toString() {
    return ROOT.relativize(path).toString();
  }
}
