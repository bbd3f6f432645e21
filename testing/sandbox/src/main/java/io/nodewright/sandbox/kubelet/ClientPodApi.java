package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.nodewright.sandbox.request.ApiRequests;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class ClientPodApi implements PodApi {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPodApi.class);
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int INVALID = 422;
  private static final Pattern ANOTHER_UID = Pattern.compile("\\bUID\\b", Pattern.CASE_INSENSITIVE);

  private final ApiRequests requests;

  ClientPodApi(ApiRequests requests) {
    this.requests = requests;
  }

  @Override
  public Result writeStatus(Pod pod, PodStatus status) {
    // The UID makes the write fail if the pod was replaced by another of the same name.
    Map<String, Object> patch =
        Map.of("metadata", Map.of("uid", pod.getMetadata().getUid()), "status", status);
    return interpret(
        pod, requests.patch(path(pod) + "/status", ApiRequests.STRATEGIC_MERGE, patch));
  }

  @Override
  public Result remove(Pod pod) {
    return interpret(
        pod,
        requests.delete(
            path(pod),
            new DeleteOptionsBuilder()
                .withGracePeriodSeconds(0L)
                .withNewPreconditions(null, pod.getMetadata().getUid())
                .build()));
  }

  private static String path(Pod pod) {
    return "/api/v1/namespaces/%s/pods/%s"
        .formatted(pod.getMetadata().getNamespace(), pod.getMetadata().getName());
  }

  private static Result interpret(Pod pod, ApiRequests.Response answer) {
    return switch (answer.status()) {
      case NOT_FOUND -> Result.GONE;
      // A 409 that reports a UID mismatch means that the pod was replaced. Any other 409 is a
      // conflict with another writer, so retry.
      case CONFLICT ->
          ANOTHER_UID.matcher(answer.problem()).find() ? Result.GONE : Result.TRY_AGAIN;
      case INVALID -> {
        LOG.atWarn()
            .addKeyValue("pod", pod.getMetadata().getName())
            .log("pod status update rejected: {}", answer.problem());
        yield Result.GONE;
      }
      default -> answer.successful() ? Result.DONE : Result.TRY_AGAIN;
    };
  }
}
