package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.job.JobSettings;
import io.nodewright.operator.settings.OperatorSettings;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Tests, with Helm 3 and 4, the chart values whose effect depends on how Helm merges them.
@Tag("sandbox")
class ChartValuesTest {

  static List<KubeProgram> versions() {
    return List.of(KubeProgram.HELM, KubeProgram.HELM_4);
  }

  @ParameterizedTest
  @MethodSource("versions")
  void nullRemovesFixedIdsFromEveryPod(KubeProgram version, @TempDir Path home) throws IOException {
    List<JsonNode> objects =
        render(
            version,
            home,
            "controllerManager: {podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: 0}}");

    assertEquals(
        List.of(
            Helm.tree("{runAsNonRoot: true, fsGroup: 0, seccompProfile: {type: RuntimeDefault}}")),
        objects.stream()
            .map(object -> object.at("/spec/template/spec/securityContext"))
            .filter(JsonNode::isObject)
            .distinct()
            .toList());
  }

  @ParameterizedTest
  @MethodSource("versions")
  void anEmptyLimitRangeIsDisabled(KubeProgram version, @TempDir Path home) throws IOException {
    for (String empty : List.of("{}", "null")) {
      assertFalse(
          render(version, home, "limitRange: " + empty).stream()
              .anyMatch(object -> object.path("kind").asString().equals("LimitRange")),
          empty);
    }
  }

  @ParameterizedTest
  @MethodSource("versions")
  void packagePodValuesReachTheOperator(KubeProgram version, @TempDir Path home) throws Exception {
    String values =
        """
        controllerManager:
          manager:
            env:
              packagePriorityClassName: system-node-critical
              packagePullPolicy: IfNotPresent
              runtimeRequiredTaint: example.com/gate:NoSchedule
        """;
    JobSettings jobs =
        OperatorSettings.from(ChartInstallation.environment(render(version, home, values))).jobs();

    assertEquals("system-node-critical", jobs.priorityClassName());
    assertEquals("IfNotPresent", jobs.pullPolicy());
    assertEquals("example.com/gate", jobs.runtimeRequiredTaint().key());
  }

  @ParameterizedTest
  @MethodSource("versions")
  void extrasReachThePods(KubeProgram version, @TempDir Path home) throws Exception {
    List<JsonNode> objects =
        render(
            version,
            home,
            """
      imagePullSecret: a
      imagePullSecrets: [b, {name: c}, a]
      controllerManager:
        podLabels: {team: platform}
        podAnnotations: {note: "1"}
        manager: {extraEnv: [{name: JAVA_TOOL_OPTIONS, value: -Xss1m}]}
      """);
    List<JsonNode> pods =
        objects.stream()
            .map(object -> object.at("/spec/template"))
            .filter(JsonNode::isObject)
            .toList();

    assertEquals(
        List.of(Helm.tree("[{name: a}, {name: b}, {name: c}]")),
        pods.stream().map(pod -> pod.at("/spec/imagePullSecrets")).distinct().toList());
    assertEquals(
        "a,b,c",
        OperatorSettings.from(ChartInstallation.environment(objects)).jobs().imagePullSecret());
    assertEquals("-Xss1m", ChartInstallation.environment(objects).get("JAVA_TOOL_OPTIONS"));
    JsonNode operator =
        pods.stream()
            .filter(pod -> pod.at("/metadata/labels").has("control-plane"))
            .findFirst()
            .orElseThrow();
    assertEquals("platform", operator.at("/metadata/labels/team").stringValue());
    assertEquals("1", operator.at("/metadata/annotations/note").stringValue());
  }

  private static List<JsonNode> render(KubeProgram version, Path home, String values)
      throws IOException {
    Path file = Files.writeString(home.resolve("values.yaml"), values);
    return new Helm(home, version).objects("nodewright", "nodewright", List.of("--values=" + file));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void outboundSecretsAreOptionalAndMountedWhereTheOperatorReadsThem(
      KubeProgram version, @TempDir Path home) throws Exception {
    List<JsonNode> objects =
        render(
            version,
            home,
            """
   clusterName: east
   notifications: [{secret: team.chat, format: slack}, {secret: bus, format: cloudevents}]
   controllerManager:
     manager:
       env: {alertmanagerUrl: "http://am", alertmanagerSecret: am, alertmanagerHeaders: {A: b}}
   """);
    OperatorSettings settings = OperatorSettings.from(ChartInstallation.environment(objects));
    assertEquals(
        "{bus=CLOUDEVENTS, team.chat=SLACK}", settings.notifications().receivers().toString());
    assertEquals("east", settings.notifications().cluster());
    assertEquals("http://am", settings.alertmanager().url());
    assertEquals(Map.of("A", "b"), settings.alertmanager().headers());
    Path directory = settings.notifications().directory();
    assertEquals(
        Map.of(
            "am",
            settings.alertmanager().credentials(),
            "bus",
            directory.resolve("bus"),
            "team.chat",
            directory.resolve("team.chat")),
        optionalSecrets(objects));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{secret: a}",
        "{secret: a, format: teams}",
        "{secret: a, format: slack}, {secret: a, format: cloudevents}"
      })
  void invalidReceiversAreRefused(String receivers, @TempDir Path home) {
    AssertionError error =
        assertThrows(
            AssertionError.class,
            () -> render(KubeProgram.HELM, home, "notifications: [" + receivers + "]"));
    assertTrue(error.toString().contains("notifications"), error.toString());
  }

  /// The mount path of each optional Secret.
  private static Map<String, Path> optionalSecrets(List<JsonNode> objects) {
    Map<String, Path> paths = new TreeMap<>();
    for (JsonNode object : objects) {
      JsonNode pod = object.at("/spec/template/spec");
      for (JsonNode volume : pod.path("volumes")) {
        pod.at("/containers/0/volumeMounts")
            .valueStream()
            .filter(
                mount ->
                    mount.path("name").equals(volume.path("name"))
                        && volume.at("/secret/optional").asBoolean(false))
            .forEach(
                mount ->
                    paths.put(
                        volume.at("/secret/secretName").asString(),
                        Path.of(mount.path("mountPath").asString())));
      }
    }
    return paths;
  }
}
