package io.nodewright.systemtest.admission;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.operator.certificates.CertificateRotationTiming;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Manifests whose keys have no value, as kubectl sends them to a real API server.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NullKeysOnServerTest {
  private static final String TYPO = "nodeSelectors: {matchLabels: {pool=gpu}}";
  private static final String CORRECT = "nodeSelectors: {matchLabels: {pool: gpu}}";

  private final AdmissionCluster cluster = new AdmissionCluster();
  private String withoutWebhooks = "";

  NullKeysOnServerTest() throws IOException {}

  @BeforeAll
  void install() throws IOException {
    send("apply", "NodeWright", "name: stored", TYPO);
    withoutWebhooks =
        assertThrows(IOException.class, () -> send("create", "NodeWright", "name: new", TYPO))
            .toString();
    cluster.start(CertificateRotationTiming.STANDARD, CertificateSource.OPERATOR);
    cluster.install("nodewright", AdmissionCluster.SERVICE);
    cluster.awaitReady();
    String probe = manifest("NodeWright", "name: probe", "deploymentPolicy: missing");
    AdmissionCluster.until(
        "the API server calls the webhooks",
        () -> new RawRequests(cluster.client()).tryCreate("nodewrights", probe).code() == 403);
  }

  @AfterAll
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          apply | NodeWright | nodeSelectors: {matchLabels: {pool=gpu}} | pool: gpu
          create | NodeWright | nodeSelectors: {matchLabels: {pool:gpu}} | pool: gpu
          apply --server-side | NodeWright | podNonInterruptLabels: {matchLabels: {workload=training}} | workload: training
          apply | NodeWright | rollout: {onFailure:Stop} | onFailure: Stop
          apply | DeploymentPolicy | default: {budget: {count:1}} | count: 1
          apply | MaintenancePolicy | maxUnavailable:1 | maxUnavailable: 1
          create | MaintenancePolicy | whileDisrupted: {labels: {a=b}} | a: b
          """)
  void aTypoIsRejectedWithItsLikelySpelling(
      String verb, String kind, String spec, String spelling) {
    assertSuggests(spelling, () -> send(verb, kind, "name: new", spec));
  }

  @Test
  void aKnownFieldMayBeNullAndAnUpdateIsCheckedToo() throws IOException {
    String output = send("apply", "NodeWright", "name: edited", "rollout: null, nodeSelectors: {}");
    assertFalse(output.contains("nodeSelectors"), output);

    assertSuggests("pool: gpu", () -> send("apply", "NodeWright", "name: edited", TYPO));

    send("apply", "NodeWright", "name: edited", CORRECT);
    assertTrue(patchPool("edited", "null").contains("matchLabels no longer has pool"));
  }

  @Test
  void whatKustomizeLeavesOfATypoDrawsAWarning() throws IOException {
    String output =
        send("apply", "NodeWright", "name: built", "nodeSelectors: {matchLabels: {}}, rollout: {}");

    assertTrue(
        output.contains("matchLabels is empty") && output.contains("spec.rollout is empty"),
        output);
  }

  @Test
  void matchLabelsWithoutAValueDrawsAWarning() throws IOException {
    String output =
        send("apply", "NodeWright", "name: blank", "nodeSelectors: {matchLabels: null}");

    assertTrue(output.contains("spec.nodeSelectors.matchLabels has no value"), output);
  }

  @Test
  void aStoredTypoCanBePausedCorrectedRestoredAndDeleted() throws IOException {
    send("apply", "NodeWright", "name: stored, annotations: {" + Keys.PAUSE + ": 'true'}", TYPO);
    kubectl("annotate nodewright stored a=b", "");
    assertSuggests(
        "pool: gpu", () -> send("apply", "NodeWright", "name: stored", TYPO + ", priority: 7"));
    patchPool("stored", "\"gpu\"");
    String backup =
        kubectl("get nodewright stored -o json", "").replaceFirst("\"resourceVersion\".*", "");
    kubectl("delete nodewright stored", "");

    kubectl("create --raw /apis/" + Keys.GROUP_VERSION + "/nodewrights -f -", backup);

    assertTrue(send("apply", "NodeWright", "name: stored", CORRECT).contains("configured"));
  }

  @Test
  void theSchemaAloneRejectsANullLabelThatReachesIt() {
    assertTrue(withoutWebhooks.contains("invalid label key or value"), withoutWebhooks);
  }

  private static void assertSuggests(String spelling, Executable write) {
    String error = assertThrows(IOException.class, write).toString();
    assertTrue(error.contains("did you mean `" + spelling + "`?"), error);
  }

  private String patchPool(String name, String value) throws IOException {
    return kubectl(
        "patch nodewright %s --type=merge -p {\"spec\":{\"nodeSelectors\":{\"matchLabels\":{\"pool\":%s}}}}"
            .formatted(name, value),
        "");
  }

  private String send(String verb, String kind, String metadata, String spec) throws IOException {
    return kubectl(verb + " -f -", manifest(kind, metadata, spec));
  }

  private static String manifest(String kind, String metadata, String spec) {
    return "apiVersion: %s\nkind: %s\nmetadata: {%s}\nspec: {%s}"
        .formatted(Keys.GROUP_VERSION, kind, metadata, spec);
  }

  private String kubectl(String arguments, String input) throws IOException {
    Sandbox sandbox = cluster.sandbox();
    ProcessBuilder kubectl =
        new ProcessBuilder(
            sandbox.options().provideBinaries().resolve("kubectl").toString(),
            "--kubeconfig=" + sandbox.kubeconfig(),
            "--cache-dir=" + sandbox.folder().resolve("kubectl"));
    kubectl.command().addAll(List.of(arguments.split(" ")));
    return Commands.run(
        kubectl.redirectInput(
            Files.writeString(sandbox.folder().resolve("input"), input).toFile()));
  }
}
