package io.nodewright.controller.port;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Why a request failed.
///
/// @param message from the API server or the connection
/// @param retryAfter the delay that the API server asked for, or zero
public record RequestFailure(Kind kind, String message, Duration retryAfter) {

  /// The category of a failure, which determines what the caller should do.
  public enum Kind {
    /// The object changed since the decision: read it and decide again.
    PRECONDITION,
    /// The API server is overloaded or failing: repeat the request later.
    BUSY,
    /// The write may have been stored: read before deciding again.
    UNANSWERED,
    /// Rejected by authorization, admission or validation: back off.
    REFUSED,
    /// This replica is not the leader, so nothing was sent.
    NOT_LEADING
  }

  /// The failure of a write that the [WriteFence] blocked.
  public static final RequestFailure NOT_LEADING =
      new RequestFailure(Kind.NOT_LEADING, "not the leader", Duration.ZERO);

  private static final int UNPROCESSABLE = 422;
  private static final String BY_WEBHOOK = "admission webhook";

  /// Classifies an error. For a create, 409 means "already exists", so handle that case first.
  public static RequestFailure of(KubernetesClientException e) {
    Status status = e.getStatus();
    String message =
        status != null && status.getMessage() != null
            ? status.getMessage()
            : String.valueOf(e.getMessage());
    return new RequestFailure(kind(e.getCode(), message, status), message, retryAfter(status));
  }

  /// Whether an admission webhook could not be reached, which the API server reports as its own
  /// error.
  public boolean webhookDown() {
    return kind == Kind.BUSY && message.contains("failed calling webhook");
  }

  /// Whether the same request may succeed when the API server has recovered.
  public boolean mayBeOverload() {
    return kind == Kind.BUSY || kind == Kind.UNANSWERED;
  }

  private static Kind kind(int code, String message, @Nullable Status status) {
    return switch (code) {
      case 404, 409, 410, 412 -> Kind.PRECONDITION;
      case UNPROCESSABLE -> changedSince(message, status) ? Kind.PRECONDITION : Kind.REFUSED;
      case -1, 0 -> Kind.UNANSWERED; // fabric8's codes for no response
      case 429, 500, 502, 503, 504 -> Kind.BUSY;
      default -> Kind.REFUSED;
    };
  }

  /// Whether a 422 means a failed precondition, not a rejection by validation or a webhook. There
  /// are two cases: a failed JSON Patch `test`, whose response names no object, and a merge patch
  /// with an outdated UID, whose response names the field `metadata.uid`.
  private static boolean changedSince(String message, @Nullable Status status) {
    StatusDetails details = status == null ? null : status.getDetails();
    if (details == null) {
      return !message.startsWith(BY_WEBHOOK);
    }
    List<StatusCause> causes = details.getCauses() == null ? List.of() : details.getCauses();
    if (causes.stream().anyMatch(cause -> "metadata.uid".equals(cause.getField()))) {
      return true;
    }
    boolean onAnObject = details.getKind() != null && !details.getKind().isEmpty();
    return !onAnObject && causes.isEmpty() && !message.startsWith(BY_WEBHOOK);
  }

  private static Duration retryAfter(@Nullable Status status) {
    return status == null
            || status.getDetails() == null
            || status.getDetails().getRetryAfterSeconds() == null
        ? Duration.ZERO
        : Duration.ofSeconds(status.getDetails().getRetryAfterSeconds());
  }
}
