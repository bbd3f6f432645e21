package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class FailureMessageTest {
  private static final String ENDING = "step \"a.sh\" exited with 3";

  private TestHost host;

  @BeforeEach
  void aPackage(@TempDir Path directory) throws IOException {
    host = new TestHost(directory).config(anApplyPackage()).script("a_check.sh", "true");
    Files.writeString(host.container.terminationLog(), "");
  }

  private RunResult failAfter(String script) throws IOException {
    return host.script("a.sh", script + "\nexit 3").run("apply");
  }

  private String message() throws IOException {
    return Files.readString(host.container.terminationLog()).replaceFirst(" log=.*", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo warning >&2; echo disk full >&2; echo cleaning up",
        "seq 10000; echo disk full; echo",
        "set -x; echo disk full >&2",
        "printf '10%%\\r\\e[31mdisk full\\e[0m' >&2"
      })
  void itLeadsWithTheLastErrorLine(String script) throws IOException {
    failAfter(script);
    assertEquals("disk full (" + ENDING + ")", message());
  }

  @Test
  void aStepCanTurnTheQuotationOff() throws IOException {
    host.config(
        anApplyPackage()
            .steps("apply", aStep("a.sh").with("env", "{\"NODEWRIGHT_QUOTE_OUTPUT\": \"false\"}")));
    assertTrue(failAfter("echo private").stdout().contains("private"));
    assertEquals(ENDING, message());
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(
      files = "../../core/masking/src/test/resources/cases.psv",
      delimiter = '|',
      quoteCharacter = '`')
  void theValuesOfSecretsAndConfigMapsAreMasked(
      String title, String value, String printed, String left) throws IOException {
    host.set("VALUE", value.replace("\\n", "\n")).set("PRINTED", printed);
    for (String source : List.of("NODEWRIGHT_SECRET_ENV", "NODEWRIGHT_CONFIG_MAP_ENV")) {
      host.set("NODEWRIGHT_SECRET_ENV", "").set(source, "VALUE");
      RunResult run = failAfter("echo \"$PRINTED\" >&2");
      assertEquals(left.replace("*", "*****") + " (" + ENDING + ")", message(), title);
      assertFalse((run.stderr() + host.snapshot()).contains(printed), title);
    }
  }

  @Test
  void secretsReachNoLogOrMessage() throws IOException {
    host.set("NODEWRIGHT_SECRET_ENV", "KEY,UNSET").set("KEY", "s3cret\n").set("PLAIN", "server");
    RunResult run = failAfter("echo $KEY; printf s3c; echo $PLAIN rejects $KEY >&2");
    assertEquals("server rejects ***** (" + ENDING + ")", message());
    assertTrue(run.stdout().endsWith("*****\ns3c"), run::stdout);
    assertFalse((run.stderr() + host.snapshot()).contains("s3cret"));
  }
}
