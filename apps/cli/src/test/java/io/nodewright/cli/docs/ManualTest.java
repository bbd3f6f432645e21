package io.nodewright.cli.docs;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.Link;
import org.junit.jupiter.api.Test;

/// Checks that every link, path, command and test that the manual mentions exists. External links
/// are not fetched.
class ManualTest {
  private static final Pattern REPOSITORY_PATH =
      Pattern.compile("(?<![\\w/.])(?:docs|samples)/[\\w/.#-]*\\w");
  private static final Pattern PLUGIN_COMMAND =
      Pattern.compile("(?m)^kubectl nodewright ([^#|>&\\\\\n]+)");

  @Test
  void linksResolve() {
    assertAll(
        MarkdownPage.all().stream()
            .flatMap(
                page ->
                    links(page)
                        .map(
                            link ->
                                () ->
                                    assertTrue(
                                        resolves(page.path(), link),
                                        page + ": broken link " + link))));
  }

  @Test
  void missingFilesAndHeadingsAreDetected() {
    Path readme = MarkdownPage.ROOT.resolve("README.md");
    assertTrue(resolves(readme, "docs/README.md#getting-started"));
    assertFalse(resolves(readme, "docs/README.md#missing"));
    assertFalse(resolves(readme, "docs/missing.md"));
    assertFalse(resolves(readme, "#missing"));
  }

  @Test
  void theReadmeShowsTheFileThatTheDemoRuns() {
    String example =
        MarkdownPage.read(MarkdownPage.ROOT.resolve("samples/resources/kernel-tune.yaml"));

    assertTrue(
        MarkdownPage.read(MarkdownPage.ROOT.resolve("README.md"))
            .contains("```yaml\n" + example + "```"));
  }

  @Test
  void everyPageIsLinked() {
    List<Path> linked =
        MarkdownPage.all().stream()
            .flatMap(
                page ->
                    links(page)
                        .map(
                            link ->
                                page.path().resolveSibling(URI.create(link).getPath()).normalize()))
            .toList();
    assertEquals(
        List.of(),
        MarkdownPage.files("docs", ".md").stream().filter(page -> !linked.contains(page)).toList());
  }

  @Test
  void pathsInCommandsAndTheChartExist() {
    Stream<String> chart =
        MarkdownPage.files("chart", "").stream()
            .filter(Files::isRegularFile)
            .map(MarkdownPage::read);
    List<String> missing =
        Stream.concat(shellBlocks(), chart)
            .flatMap(text -> REPOSITORY_PATH.matcher(text).results())
            .map(MatchResult::group)
            .filter(path -> !resolves(MarkdownPage.ROOT.resolve("README.md"), path))
            .toList();
    assertEquals(List.of(), missing);
  }

  @Test
  void pluginCommandsParse() {
    List<String> commands =
        shellBlocks()
            .flatMap(block -> PLUGIN_COMMAND.matcher(block).results())
            .map(match -> match.group(1).strip())
            .toList();
    assertFalse(commands.isEmpty());
    for (String command : commands) {
      assertDoesNotThrow(() -> CliReference.commands().parseArgs(command.split(" +")), command);
    }
  }

  @Test
  void namedTestsExist() throws IOException {
    List<String> tests;
    try (Stream<Path> modules = Files.walk(MarkdownPage.ROOT, 2)) {
      tests =
          modules
              .map(module -> module.resolve("src/test"))
              .filter(Files::isDirectory)
              .flatMap(sources -> MarkdownPage.files(sources.toString(), "Test.java").stream())
              .map(file -> file.toFile().getName())
              .toList();
    }
    List<String> named =
        MarkdownPage.all().stream()
            .flatMap(page -> page.nodes(Code.class))
            .map(Code::getLiteral)
            .filter(code -> code.matches("\\w+Test"))
            .toList();
    assertFalse(named.isEmpty());
    assertEquals(
        List.of(), named.stream().filter(name -> !tests.contains(name + ".java")).toList());
  }

  private static Stream<String> shellBlocks() {
    return MarkdownPage.all().stream().flatMap(page -> page.codeBlocks("sh"));
  }

  private static Stream<String> links(MarkdownPage page) {
    return page.nodes(Link.class)
        .map(Link::getDestination)
        .filter(link -> !URI.create(link).isAbsolute());
  }

  private static boolean resolves(Path from, String link) {
    URI uri = URI.create(link);
    Path target = uri.getPath().isEmpty() ? from : from.resolveSibling(uri.getPath());
    return Files.exists(target)
        && (uri.getFragment() == null
            || new MarkdownPage(target).anchors().contains(uri.getFragment()));
  }
}
