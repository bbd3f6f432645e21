package io.nodewright.cli.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.operator.settings.InvalidSettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Fails when a generated page is stale. `-Dgolden.update` regenerates them.
class ReferencePagesTest {
  @Test
  void customResources() throws IOException {
    assertCurrent("nodewright.md", CrdReference.render("nodewrights"));
    assertCurrent("deploymentpolicy.md", CrdReference.render("deploymentpolicies"));
    assertCurrent("maintenancepolicy.md", CrdReference.render("maintenancepolicies"));
  }

  @Test
  void cli() throws IOException {
    assertCurrent("cli.md", CliReference.render());
  }

  @Test
  void helmValues() throws IOException {
    assertCurrent("helm-values.md", ChartReference.render());
  }

  @Test
  void standardLibrary() throws IOException {
    assertCurrent("standard-library.md", LibraryReference.render());
  }

  @Test
  void events() throws IOException {
    assertCurrent("events.md", EventReference.render());
  }

  @Test
  void waitReasons() throws IOException {
    assertCurrent("wait-reasons.md", WaitReasonReference.render());
  }

  @Test
  void cordons() throws IOException {
    assertCurrent("cordons.md", CordonReference.render());
  }

  @Test
  void settings() throws IOException, InvalidSettingsException {
    assertCurrent("settings.md", SettingsReference.render());
  }

  private static void assertCurrent(String name, String generated) throws IOException {
    Path file = MarkdownPage.ROOT.resolve("docs/reference").resolve(name);
    if (System.getProperty("golden.update") != null) {
      Files.writeString(file, generated);
    }
    assertTrue(
        generated.equals(Files.readString(file)),
        file + " is stale; run ./nodewright verify -Dgolden.update");
  }
}
