package io.nodewright.cli.support;

import io.nodewright.cli.cluster.ApiClient;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// The container logs that are available for one pod.
///
/// @param paths the API path of each log, by file name
record PodLogs(String pod, boolean succeeded, String created, SortedMap<String, String> paths) {
  /// Failed and running pods first, and among those the newest.
  static final Comparator<PodLogs> BY_RELEVANCE =
      Comparator.comparing(PodLogs::succeeded)
          .thenComparing(PodLogs::created, Comparator.reverseOrder());

  private static final int MAX_LINES = 5_000;
  private static final int MAX_BYTES = 4 << 20;

  static PodLogs of(JsonNode pod) {
    JsonNode metadata = pod.path("metadata");
    String name = metadata.path("name").stringValue("");
    SortedMap<String, String> paths = new TreeMap<>();
    for (String kind : List.of("initContainerStatuses", "containerStatuses")) {
      for (JsonNode status : pod.path("status").path(kind)) {
        String container = status.path("name").stringValue("");
        String path =
            "/api/v1/namespaces/%s/pods/%s/log?container=%s&tailLines=%s&limitBytes=%s"
                .formatted(
                    metadata.path("namespace").stringValue(""),
                    name,
                    ApiClient.encoded(container),
                    MAX_LINES,
                    MAX_BYTES);
        if (!status.path("state").has("waiting")) {
          paths.put(ApiClient.encoded(container) + ".log", path);
        }
        if (status.path("restartCount").intValue(0) > 0) {
          paths.put(ApiClient.encoded(container) + ".previous.log", path + "&previous=true");
        }
      }
    }
    return new PodLogs(
        name,
        pod.path("status").path("phase").stringValue("").equals("Succeeded"),
        metadata.path("creationTimestamp").stringValue(""),
        paths);
  }
}
