package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Records what a release stored in a cluster and on its hosts, and loads it into another sandbox.
final class StoredState {
  static final String OBJECTS = "objects.json";
  private static final String HOSTS = "hosts.json";
  private static final String WEBHOOK_SECRET = "/registry/secrets/nodewright/webhook-cert";
  private static final JsonMapper JSON = new JsonMapper();
  private static final Pattern TIMESTAMP = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final List<String> HOST_PATHS =
      List.of(
          "/etc/skyhook",
          "/var/lib/skyhook",
          BlockedRollout.JOURNAL,
          ConfigEditRollout.SETTING,
          "/var/log/systemctl.log");

  /// Owners come first, or the garbage collector would delete their dependents during the load.
  private static final List<Resource> RESOURCES =
      List.of(
          new Resource("/api/v1/nodes", "minions"),
          new Resource(
              "/apis/nodewright.nvidia.com/v1alpha1/deploymentpolicies",
              "nodewright.nvidia.com/deploymentpolicies"),
          new Resource(
              "/apis/nodewright.nvidia.com/v1alpha1/maintenancepolicies",
              "nodewright.nvidia.com/maintenancepolicies"),
          new Resource(
              "/apis/nodewright.nvidia.com/v1alpha1/nodewrights",
              "nodewright.nvidia.com/nodewrights"),
          new Resource(
              "/api/v1/namespaces/nodewright/secrets?fieldSelector=metadata.name%3Dwebhook-cert",
              "secrets/nodewright"),
          new Resource(
              "/api/v1/namespaces/nodewright/configmaps?fieldSelector=metadata.name!%3Dkube-root-ca.crt",
              "configmaps/nodewright"),
          new Resource(
              "/apis/apps/v1/namespaces/nodewright/controllerrevisions",
              "controllerrevisions/nodewright"),
          new Resource("/apis/batch/v1/namespaces/nodewright/jobs", "jobs/nodewright"));

  private record Resource(String listPath, String etcdPrefix) {}

  private StoredState() {}

  static void record(Sandbox sandbox, Path fixtures) throws IOException {
    ObjectNode recording = JSON.createObjectNode().put("recordedAt", Instant.now().toString());
    ObjectNode objects = recording.putObject("objects");
    for (Resource resource : RESOURCES) {
      String response = sandbox.client().raw(resource.listPath());
      if (response == null) {
        continue; // the release does not have this kind
      }
      JsonNode list = JSON.readTree(response);
      for (JsonNode item : list.path("items")) {
        item.withObjectProperty("metadata").remove(List.of("resourceVersion", "managedFields"));
        objects
            .putObject(
                "/registry/%s/%s"
                    .formatted(resource.etcdPrefix(), item.at("/metadata/name").asString()))
            .put("apiVersion", list.path("apiVersion").asString())
            .put("kind", list.path("kind").asString().replaceFirst("List$", ""))
            .setAll((ObjectNode) item);
      }
    }
    WebhookSecret.removeKey(objects.required(WEBHOOK_SECRET));
    Files.createDirectories(fixtures);
    Files.writeString(fixtures.resolve(OBJECTS), recording.toPrettyString() + "\n");
    ObjectNode hosts = JSON.createObjectNode();
    for (int i = 0; i < sandbox.options().nodes(); i++) {
      recordHost(sandbox.node("node-" + i), hosts.putObject("node-" + i));
    }
    Files.writeString(fixtures.resolve(HOSTS), hosts.toPrettyString() + "\n");
  }

  /// Writes the objects directly to etcd. The API would assign new UIDs, drop the status, and apply
  /// today's defaults and validation, none of which happens to stored objects in an upgrade.
  static void load(Sandbox sandbox, Path fixtures)
      throws IOException, InterruptedException, GeneralSecurityException {
    JsonNode recording = JSON.readTree(fixtures.resolve(OBJECTS));
    Duration age =
        Duration.between(Instant.parse(recording.path("recordedAt").asString()), Instant.now())
            .truncatedTo(ChronoUnit.SECONDS);
    JsonNode objects = adapt(recording.path("objects"), recording, age, sandbox);
    WebhookSecret.reissue(objects.required(WEBHOOK_SECRET), age);
    try (HttpClient etcd = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      URI put =
          URI.create("http://127.0.0.1:%d/v3/kv/put".formatted(sandbox.controlPlane().etcdPort()));
      for (var object : objects.properties()) {
        String body =
            JSON.writeValueAsString(
                Map.of(
                    "key",
                    object.getKey().getBytes(StandardCharsets.UTF_8),
                    "value",
                    JSON.writeValueAsBytes(object.getValue())));
        HttpResponse<String> response =
            etcd.send(
                HttpRequest.newBuilder(put).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response.body());
      }
    }
    JsonNode hosts = JSON.readTree(fixtures.resolve(HOSTS));
    for (var host : adapt(hosts, recording, age, sandbox).properties()) {
      for (var file : host.getValue().properties()) {
        Path path = sandbox.node(host.getKey()).file(file.getKey());
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.getValue().asString());
      }
    }
  }

  /// Shifts timestamps to the present, and substitutes this sandbox's node UIDs and boot IDs.
  private static JsonNode adapt(
      JsonNode content, JsonNode recording, Duration age, Sandbox sandbox) {
    String text =
        TIMESTAMP
            .matcher(content.toString())
            .replaceAll(time -> Instant.parse(time.group()).plus(age).toString());
    for (Node node : sandbox.client().nodes().list().getItems()) {
      JsonNode recorded =
          recording.path("objects").required("/registry/minions/" + node.getMetadata().getName());
      text =
          text.replace(recorded.at("/metadata/uid").asString(), node.getMetadata().getUid())
              .replace(
                  recorded.at("/status/nodeInfo/bootID").asString(),
                  node.getStatus().getNodeInfo().getBootID());
    }
    return JSON.readTree(text);
  }

  private static void recordHost(SandboxNode node, ObjectNode files) throws IOException {
    for (Path root : HOST_PATHS.stream().map(node::file).filter(Files::exists).toList()) {
      try (Stream<Path> paths = Files.walk(root)) {
        for (Path file : paths.filter(Files::isRegularFile).sorted().toList()) {
          files.put("/" + node.root().relativize(file), Files.readString(file));
        }
      }
    }
  }
}
