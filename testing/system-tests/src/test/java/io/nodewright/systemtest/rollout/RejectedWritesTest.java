package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.leadership.FencedClient;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the operator distinguishes a failed JSON Patch precondition from an invalid write. A
/// real API server responds to both with 422.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RejectedWritesTest {

  private static final int UNPROCESSABLE = 422;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final FencedClient client;

  RejectedWritesTest() throws IOException {
    sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()));
    client = new FencedClient(sandbox.client(), WriteFence.open());
  }

  @AfterAll
  void close() {
    sandbox.close();
    folder.close();
  }

  @BeforeAll
  void create() {
    sandbox
        .client()
        .configMaps()
        .inNamespace("default")
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("subject")
                .endMetadata()
                .addToData("a", "old")
                .build())
        .create();
  }

  static Stream<Arguments> answers() {
    return Stream.of(
        arguments(
            "a failed JSON Patch test",
            PatchType.JSON,
            """
            [{"op":"test","path":"/data/a","value":"other"},
             {"op":"replace","path":"/data/a","value":"new"}]""",
            RequestFailure.Kind.PRECONDITION),
        arguments(
            "a JSON Patch test on a key of a missing map",
            PatchType.JSON,
            """
            [{"op":"test","path":"/metadata/annotations/k","value":null},
             {"op":"replace","path":"/data/a","value":"new"}]""",
            RequestFailure.Kind.PRECONDITION),
        arguments(
            "another UID",
            PatchType.JSON_MERGE,
            """
            {"metadata":{"uid":"1d5d4d2c-0000-4000-8000-000000000000"},"data":{"a":"new"}}""",
            RequestFailure.Kind.PRECONDITION),
        arguments(
            "a JSON Patch that passes its test but makes the object invalid",
            PatchType.JSON,
            """
            [{"op":"test","path":"/data/a","value":"old"},
             {"op":"add","path":"/metadata/labels","value":{"k":"no label"}}]""",
            RequestFailure.Kind.REFUSED),
        arguments(
            "a merge patch that makes the object invalid",
            PatchType.JSON_MERGE,
            """
            {"data":{"no/key":"new"}}""",
            RequestFailure.Kind.REFUSED));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("answers")
  void classifiesTheResponse(
      String rule, PatchType type, String body, RequestFailure.Kind expected) {
    KubernetesClientException answer =
        assertThrows(
            KubernetesClientException.class,
            () ->
                client.patch(
                    "/api/v1/namespaces/default/configmaps/subject", type, body, ConfigMap.class));

    assertEquals(UNPROCESSABLE, answer.getCode(), answer::getMessage);
    assertEquals(
        expected,
        RequestFailure.of(answer).kind(),
        () -> "%s: %s".formatted(rule, answer.getStatus()));
  }
}
