package io.nodewright.controller.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.RequestFailure.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Classifies API errors. The 422 messages are those of a real API server.
class RequestFailureTest {

  static Stream<Arguments> answers() {
    return Stream.of(
        arguments("not found", code(404), Kind.PRECONDITION),
        arguments("a resourceVersion or UID conflict", code(409), Kind.PRECONDITION),
        arguments("an expired resourceVersion", code(410), Kind.PRECONDITION),
        arguments(
            "a JSON Patch that does not apply",
            refusal("the server rejected our request due to an error in our request", "", ""),
            Kind.PRECONDITION),
        arguments("a 422 without details", code(422), Kind.PRECONDITION),
        arguments(
            "a merge patch of an object that was recreated with another UID",
            refusal(
                "Node \"gpu1\" is invalid: metadata.uid: Invalid value: \"u1\": field is immutable",
                "Node",
                "metadata.uid"),
            Kind.PRECONDITION),
        arguments(
            "an object that fails validation",
            refusal(
                "Node \"gpu1\" is invalid: spec.taints[1]: Invalid value: \"a b\"",
                "Node",
                "spec.taints[1]"),
            Kind.REFUSED),
        arguments(
            "a ValidatingAdmissionPolicy denial, which is a 422 by default",
            refusal(
                "nodes \"gpu1\" is forbidden: ValidatingAdmissionPolicy 'p' denied request: no",
                "nodes",
                ""),
            Kind.REFUSED),
        arguments(
            "a webhook denial with code 422",
            refusal("admission webhook \"w\" denied the request: no", "", ""),
            Kind.REFUSED),
        arguments("a webhook, or a missing permission", code(403), Kind.REFUSED),
        arguments("too large", code(413), Kind.REFUSED),
        arguments("too many requests", code(429), Kind.BUSY),
        arguments("no leader in etcd", code(500), Kind.BUSY),
        arguments("a webhook that times out", code(504), Kind.BUSY));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("answers")
  void classifiesTheResponse(String title, Status answer, Kind expected) {
    assertEquals(expected, RequestFailure.of(new KubernetesClientException(answer)).kind(), title);
  }

  @Test
  void aTimeoutIsClassifiedAsUnanswered() {
    RequestFailure failure =
        RequestFailure.of(new KubernetesClientException("no answer", new IOException("timed out")));

    assertEquals(new RequestFailure(Kind.UNANSWERED, "no answer", Duration.ZERO), failure);
  }

  @Test
  void retryAfterIsRead() {
    Status status =
        new StatusBuilder(code(429)).withNewDetails().withRetryAfterSeconds(7).endDetails().build();

    assertEquals(
        Duration.ofSeconds(7),
        RequestFailure.of(new KubernetesClientException(status)).retryAfter());
  }

  private static Status code(int code) {
    return new StatusBuilder().withCode(code).withMessage("any message").build();
  }

  /// A 422 response. An empty `kind` or `field` is omitted from its details.
  private static Status refusal(String message, String kind, String field) {
    StatusBuilder status =
        new StatusBuilder().withCode(422).withReason("Invalid").withMessage(message);
    if (kind.isEmpty()) {
      return status.withNewDetails().endDetails().build();
    }
    if (field.isEmpty()) {
      return status.withNewDetails().withKind(kind).withName("gpu1").endDetails().build();
    }
    return status
        .withNewDetails()
        .withKind(kind)
        .withName("gpu1")
        .addNewCause(field, message, "FieldValueInvalid")
        .endDetails()
        .build();
  }
}
