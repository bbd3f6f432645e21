package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidateManifestsTest {
  @Test
  void everyMistakeHasItsFileAndLine() {
    String[] words = {"validate", "-f", "missing.yaml", "src/test/resources/mistakes.yaml"};
    new GoldenText().add(CommandResult.of(Map.of(), words), words).matches("validate.txt");
  }

  @Test
  void theSamplesAreValid() {
    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", "../../samples/resources");
    assertEquals(0, result.code(), result::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lables: {a: b} | '' | metadata.lables: unknown field
          labels: {a: b c} | '' | metadata.labels.a: not a label value
          annotations: {a b: c} | '' | metadata.annotations.a b: not a valid key
          uid: a | nodeSelectors: {matchLabels: {pool: null}} | spec.nodeSelectors.matchLabels.pool: has no value
          uid: a | nodeSelectors: {matchLabels: {gpu=true}} | spec.nodeSelectors.matchLabels.gpu=true: has no value; did you mean `gpu: "true"`?
          uid: a | rollout: {onfailure:Stop} | spec.rollout.onfailure:Stop: unknown field with no value; did you mean `onFailure: Stop`?
          uid: a | nodeSelectors: {pool=gpu} | spec.nodeSelectors.pool=gpu: unknown field with no value; the fields here are matchExpressions, matchLabels
          uid: a | additionalTolerations: [{operator: Exists, key=gpu}] | spec.additionalTolerations.0.key=gpu: unknown field
          uid: a | packages: {a: {dependsOn: {b:1.0.0}}} | spec.packages.a.dependsOn.b:1.0.0: has no value; did you mean `b: 1.0.0`?
          """)
  void findsMistakesInSubdirectories(String metadata, String spec, String error, @TempDir Path root)
      throws IOException {
    Files.writeString(
        Files.createDirectory(root.resolve("prod")).resolve("a.yaml"),
        "{apiVersion: %s, kind: NodeWright, metadata: {name: a, %s}, spec: {%s}}"
            .formatted(Keys.GROUP_VERSION, metadata, spec));

    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", root.toString());

    assertEquals(1, result.code());
    assertTrue(result.out().contains("prod/a.yaml:1: " + error), result::toString);
  }

  @Test
  void aWarningHasTheLineOfItsField(@TempDir Path root) throws IOException {
    Path file =
        Files.writeString(
            root.resolve("a.yaml"),
            """
        apiVersion: v1
        kind: List
        items:
          - apiVersion: nodewright.nvidia.com/v1alpha1
            kind: NodeWright
            metadata:
              name: a
              annotations:
                nodewright.nvidia.com/paused: "true" # has no effect
            spec:
              interruptionBudget:
                count: 0 # admits no node
              drainConfig:
                gracePeriod: 0s # by force
              autoTaintNewNodes: true # unless runtimeRequired
              packages:
                tuning:
                  image: nodewright.internal/host
                  version: 1.0.0 # outdated
                  configMap:
                    sysctl.conf: kernel.panic = 1 # the kubelet requires
                    grub.conf: iommu=pt # after a reboot
          - apiVersion: nodewright.nvidia.com/v1alpha1
            kind: MaintenancePolicy
            metadata: {name: a}
            spec:
              soak: 1m # holds no other node
        """);
    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", file.toString());
    List<String> lines = Files.readAllLines(file);
    for (int i = 0; i < lines.size(); i++) {
      String[] parts = lines.get(i).split("# ", 2);
      String warning =
          "Warning: .*a.yaml:%d: .*%s.*".formatted(i + 1, parts.length == 2 ? parts[1] : "");
      assertEquals(
          parts.length == 2,
          result.err().lines().anyMatch(each -> each.matches(warning)),
          lines.get(i) + result);
    }
  }
}
