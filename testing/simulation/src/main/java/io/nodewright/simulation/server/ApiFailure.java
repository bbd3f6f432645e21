package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import java.io.Serial;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An error response from the API server.
public final class ApiFailure extends RuntimeException {

  @Serial private static final long serialVersionUID = 1;

  private final int code;
  private final String reason;
  private final transient @Nullable Status status;

  /// @param reason the Kubernetes status reason, such as `Conflict`
  public ApiFailure(int code, String reason, String message) {
    this(code, reason, message, null);
  }

  private ApiFailure(int code, String reason, String message, @Nullable Status status) {
    super(message, null, false, false); // an expected response needs no stack trace
    this.code = code;
    this.reason = reason;
    this.status = status;
  }

  /// The 429 response to an eviction that would violate a PodDisruptionBudget.
  ///
  /// @param why the message of the status cause
  public static ApiFailure budget(String why) {
    String message = "Cannot evict pod as it would violate the pod's disruption budget.";
    Status status =
        new StatusBuilder()
            .withCode(429)
            .withReason("TooManyRequests")
            .withMessage(message)
            .withNewDetails()
            .addNewCause(null, why, "DisruptionBudget")
            .endDetails()
            .build();
    return new ApiFailure(429, "TooManyRequests", message, status);
  }

  /// The response body, if it has details beyond the code, reason and message.
  public Optional<Status> status() {
    return Optional.ofNullable(status);
  }

  public int code() {
    return code;
  }

  /// The Kubernetes status reason, such as `Conflict`.
  public String reason() {
    return reason;
  }

  /// The message, never null.
  public String text() {
    return String.valueOf(getMessage());
  }

  static ApiFailure notFound(Kind<?> kind, String name) {
    return new ApiFailure(404, "NotFound", "%s \"%s\" not found".formatted(kind.plural(), name));
  }

  static ApiFailure exists(Kind<?> kind, String name) {
    return new ApiFailure(
        409, "AlreadyExists", "%s \"%s\" already exists".formatted(kind.plural(), name));
  }

  static ApiFailure conflict(Kind<?> kind, String name, String why) {
    return new ApiFailure(
        409,
        "Conflict",
        "Operation cannot be fulfilled on %s \"%s\": %s".formatted(kind.plural(), name, why));
  }

  static ApiFailure invalid(Kind<?> kind, String name, String why) {
    String message = "%s \"%s\" is invalid: %s".formatted(kind.name(), name, why);
    String field = why.split(":", 2)[0];
    Status status =
        new StatusBuilder()
            .withCode(422)
            .withMessage(message)
            .withNewDetails()
            .withKind(kind.name())
            .addNewCause(field, why, "FieldValueInvalid")
            .endDetails()
            .build();
    return new ApiFailure(422, "Invalid", message, status);
  }

  /// The 403 response to a write that admission rejects.
  public static ApiFailure forbidden(Kind<?> kind, String name, String why) {
    return new ApiFailure(
        403, "Forbidden", "%s \"%s\" is forbidden: %s".formatted(kind.plural(), name, why));
  }

  static ApiFailure unprocessable(String why) {
    return new ApiFailure(
        422, "Invalid", "the server rejected our request due to an error in our request: " + why);
  }
}
