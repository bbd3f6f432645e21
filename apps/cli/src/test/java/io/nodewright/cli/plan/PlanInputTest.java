package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.cli.console.Failure;
import io.nodewright.cli.migrate.ManifestObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PlanInputTest {
  private static final String HEAD =
      "apiVersion: nodewright.nvidia.com/v1alpha1\nkind: NodeWright\nmetadata: {name: a}\n";

  private final Path folder;

  PlanInputTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void readsDirectoriesAndListsWithPoliciesFirst() throws IOException {
    Files.writeString(
        folder.resolve("b.json"),
        """
        {"apiVersion": "v1", "kind": "List", "items": [
          {"apiVersion": "v1", "kind": "Secret"},
          {"apiVersion": "skyhook.nvidia.com/v1alpha1", "kind": "DeploymentPolicy", "metadata": {"name": "b"}}]}
        """);
    PlanInput input = read("\uFEFF---\n# empty\n---\n" + HEAD.replace("\n", "\r\n") + "---\n");

    assertEquals(List.of("b", "a"), input.objects().stream().map(ManifestObject::name).toList());
    assertEquals(Set.of("Secret"), input.skippedKinds());
  }

  @Test
  void readsYamlAsKubectlDoes() throws IOException {
    PlanInput input =
        read(HEAD + "spec: {a: &a {b: yes, c: 010}, d: {<<: *a, c: '1'}, e: 1.0.0, f: 2.0}");

    assertEquals(
        "{'a':{'b':true,'c':8},'d':{'c':'1','b':true},'e':'1.0.0','f':2}".replace('\'', '"'),
        input.objects().getFirst().json().path("spec").toString());
  }

  @Test
  void skipsAKustomizationAndItsPatches() throws IOException {
    Files.writeString(
        folder.resolve("kustomization.yaml"),
        """
        resources: [a.yaml]
        patches: [{path: merge.yaml}, {path: ./operations.json}]
        configMapGenerator: [{name: app, files: [config=values.yaml]}]
        """);
    Files.writeString(folder.resolve("merge.yaml"), HEAD);
    Files.writeString(folder.resolve("operations.json"), "[]");
    Files.writeString(folder.resolve("values.yaml"), "replicas: 1");
    String command = "kubectl kustomize " + folder + " | kubectl nodewright plan -f -";

    assertEquals(1, read(HEAD).objects().size());
    assertEquals(List.of(command), read(HEAD).kustomizeCommands());
    assertTrue(assertThrows(Failure.class, () -> read("")).line().endsWith(command));
  }

  static Stream<Arguments> invalid() {
    return Stream.of(
        Arguments.of("", "nothing to plan"),
        Arguments.of("text", "a.yaml:1: not a Kubernetes object"),
        Arguments.of(HEAD + "spec: [", "a.yaml:4: invalid YAML"),
        Arguments.of(HEAD.replace("apiVersion: ", "apiVersion:\u00a0"), "non-breaking space"),
        Arguments.of(HEAD + HEAD, "a.yaml:4: duplicate key \"apiVersion\""),
        Arguments.of(HEAD + "---\n" + HEAD, "a.yaml:5: NodeWright a also appears in"),
        Arguments.of(HEAD.replace("name: a", "name: deleted"), "also appears in --delete"),
        Arguments.of(HEAD.replace("name: a", ""), "metadata.name is required"),
        Arguments.of(HEAD.replace("NodeWright", "Nodewright"), "unknown kind \"Nodewright\""),
        Arguments.of(HEAD.replace(".com", ".io"), "unknown kind \"NodeWright\" in"),
        Arguments.of(HEAD + "spec: &loop [*loop]", "too deeply nested"));
  }

  @ParameterizedTest
  @MethodSource("invalid")
  void rejects(String text, String message) {
    String line = assertThrows(Failure.class, () -> read(text)).line();
    assertTrue(line.contains(message), line);
  }

  private PlanInput read(String text) throws IOException {
    Files.writeString(folder.resolve("a.yaml"), text);
    return PlanInput.read(List.of(folder.toString()), List.of("deleted"));
  }

  @Test
  void aMergeKeyOverridesTheKeysBeforeItAsInKubectl() throws IOException {
    PlanInput input = read(HEAD + "spec: {pool: gpu, <<: {pool: cpu, zone: a}, <<: {zone: b}}");

    assertEquals(
        "{\"zone\":\"b\",\"pool\":\"cpu\"}",
        input.objects().getFirst().json().path("spec").toString());
  }
}
