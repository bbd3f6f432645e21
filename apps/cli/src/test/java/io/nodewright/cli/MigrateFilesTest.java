package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `migrate -f`, which runs without a cluster.
class MigrateFilesTest {

  private static final Path FIXTURES = Path.of("src/test/resources/migrate");
  private static final String HEADER = "apiVersion: skyhook.nvidia.com/v1alpha1\nkind: Skyhook\n";

  private final Path folder;

  MigrateFilesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest(name = "{0} is converted, and converting it again changes nothing")
  @ValueSource(strings = {"authored.yaml", "exported.yaml", "exported.json"})
  void converts(String name) throws IOException {
    for (String input : List.of(name, "converted-" + name)) {
      CommandResult result = migrate(FIXTURES.resolve(input));
      assertEquals(fixture("converted-" + name), result.out(), result.err());
    }
  }

  @ParameterizedTest
  @CsvSource({"authored.yaml, UTF-8", "exported.yaml, UTF-16LE", "exported.json, UTF-16BE"})
  void keepsEncodingLineEndsAndPermissions(String name, Charset charset) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve(name), "\uFEFF" + fixture(name).replace("\n", "\r\n"), charset);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    String expected = fixture("converted-" + name).replace("\n", "\r\n");

    assertEquals(expected, migrate(file).out());
    assertEquals(0, migrate(folder, "--in-place").code());

    assertEquals("\uFEFF" + expected, Files.readString(file, charset));
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void pointsAtRemainingReferences() {
    String messages = migrate(FIXTURES.resolve("authored.yaml")).err();
    assertTrue(
        messages.contains("converted 2 object(s)") && messages.contains("line(s) 20, 31 "),
        messages);
  }

  @Test
  void separatesFiles() throws IOException {
    Files.writeString(folder.resolve("a.json"), "{}");
    Files.writeString(folder.resolve("b.yml"), "b:\t1\n");
    Files.writeString(folder.resolve("README.md"), "not: a: manifest");
    assertEquals("---\n{}\n---\nb:\t1\n", migrate(folder).out());
  }

  @Test
  void dryRunWritesNothing() throws IOException {
    Path file = Files.writeString(folder.resolve("a.yaml"), HEADER);
    assertEquals(0, migrate(file, "--in-place", "--dry-run").code());
    assertEquals(HEADER, Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      spec: {packages: {aa: {version: 1.0.0, image: "r/a:2"}}}        | the tag of image "r/a:2" differs
      spec: {packages: {aa: {version: 1.0.0, image: "r/a@sha256:0"}}} | image "r/a@sha256:0" has an inline digest
      spec: {packages: {aa: {version: "1", image: &i "r/a:1"}}}       | "r/a:1" has an anchor
      spec: {pause: true}                                             | spec.pause is no longer read
      kind: Skyhook                                                   | duplicate key "kind"
      spec: a: b                                                      | invalid YAML
      --- {apiVersion: skyhook.nvidia.com/v2, kind: Skyhook}          | cannot convert kind
      """)
  void anErrorNamesItsLineAndChangesNoFile(String line, String message) throws IOException {
    Path valid = Files.writeString(folder.resolve("a.yaml"), HEADER);
    Files.writeString(folder.resolve("b.yaml"), HEADER + line + "\n");

    CommandResult result = migrate(folder, "--in-place");

    assertEquals(1, result.code());
    assertTrue(result.err().contains("b.yaml:3: " + message), result.err());
    assertEquals(HEADER, Files.readString(valid));
  }

  @ParameterizedTest
  @CsvSource({"'', '--- '", "'kind: List\nitems:\n', '- '"})
  @Tag("slow")
  void aFileAtTheSizeLimitFitsInTheLaunchersHeap(String header, String separator)
      throws IOException {
    String object =
        separator
            + "{apiVersion: skyhook.nvidia.com/v1alpha1, kind: Skyhook, metadata: {name: a}, spec: {packages: {aa: {version: 1.0.0, image: aa, configMap: {a: b, c: d}}}}}\n";
    int count = ((8 << 20) - header.length()) / object.length();
    Path file = Files.writeString(folder.resolve("large.yaml"), header + object.repeat(count));

    CommandResult result =
        new InstalledPlugin(folder)
            .run(
                "bin/kubectl-nodewright", Map.of(), "migrate", "--in-place", "-f", file.toString());

    assertEquals(0, result.code(), result.err());
    assertEquals(
        count,
        Files.readAllLines(file).stream()
            .filter(line -> line.contains("kind: NodeWright"))
            .count());
  }

  @Test
  void rejectsUnreadableFiles() throws IOException {
    Path file = folder.resolve("a.yaml");
    assertTrue(migrate(file).err().contains("no such file"));
    assertTrue(
        migrate(Files.writeString(file, "# Zürich", StandardCharsets.ISO_8859_1))
            .err()
            .contains("not UTF-8"));
    assertTrue(migrate(Files.write(file, new byte[9 << 20])).err().contains("larger than 8 MiB"));
  }

  private static String fixture(String name) throws IOException {
    return Files.readString(FIXTURES.resolve(name));
  }

  private static CommandResult migrate(Path path, String... flags) {
    return CommandResult.of(
        Map.of(),
        Stream.concat(Stream.of("migrate", "-f", path.toString()), Stream.of(flags))
            .toArray(String[]::new));
  }
}
