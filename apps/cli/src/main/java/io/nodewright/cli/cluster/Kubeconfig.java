package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Merges kubeconfig files as kubectl does: the first file that defines a name wins, and flags
/// override the result.
record Kubeconfig(List<KubeconfigFile> files) {

  private static final JsonMapper JSON = new JsonMapper();

  /// A named entry and the file that defines it.
  record Entry<T>(String name, T value, File file) {

    /// Resolves a path from this entry against the directory of the entry's kubeconfig.
    @Nullable String resolve(@Nullable String path) {
      return path == null ? null : file.getAbsoluteFile().toPath().resolveSibling(path).toString();
    }
  }

  /// @param execConfig the cluster's extension for credential plugins; a missing node if it has
  ///   none
  record SelectedContext(
      String context, Entry<Cluster> cluster, Entry<AuthInfo> user, JsonNode execConfig) {}

  /// @throws Failure if an entry is missing or malformed
  SelectedContext choose(KubeconfigOverrides target) {
    String name = target.flag("context").isEmpty() ? current() : target.flag("context");
    if (name.isEmpty() && target.flag("server").isEmpty() && target.flag("cluster").isEmpty()) {
      throw new Failure(
          shown() + ": no current context; pass --context or set one with kubectl config");
    }
    Entry<ObjectNode> context = require("context", name);
    Entry<ObjectNode> cluster = referenced("cluster", context, target);
    Entry<ObjectNode> user = referenced("user", context, target);
    target.overrideCluster(cluster.value());
    target.overrideUser(user.value());
    if (cluster.value().path("server").asString("").isEmpty()) {
      throw new Failure("cluster \"%s\" has no server in %s".formatted(cluster.name(), shown()));
    }
    JsonNode execConfig = execConfig(cluster.value());
    return new SelectedContext(
        name, typed(cluster, Cluster.class), typed(user, AuthInfo.class), execConfig);
  }

  private static JsonNode execConfig(ObjectNode cluster) {
    for (JsonNode each : cluster.path("extensions")) {
      if (each.path("name").stringValue("").equals("client.authentication.k8s.io/exec")) {
        return each.path("extension");
      }
    }
    return JSON.missingNode();
  }

  private String current() {
    return files.stream()
        .map(file -> file.content().path("current-context").stringValue(""))
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("");
  }

  private Entry<ObjectNode> referenced(
      String kind, Entry<ObjectNode> context, KubeconfigOverrides target) {
    String flag = target.flag(kind);
    String name = flag.isEmpty() ? context.value().path(kind).stringValue("") : flag;
    // As in kubectl, the context's user need not exist if flags supply the credentials.
    boolean optional =
        kind.equals("user")
            && flag.isEmpty()
            && !(target.flag("token") + target.flag("client-key")).isEmpty();
    return require(
        kind,
        optional && files.stream().allMatch(file -> file.entry(kind, name).isEmpty()) ? "" : name);
  }

  private Entry<ObjectNode> require(String kind, String name) {
    for (KubeconfigFile file : files) {
      Optional<ObjectNode> found = file.entry(kind, name);
      if (found.isPresent()) {
        return new Entry<>(name, found.get(), file.file());
      }
    }
    if (name.isEmpty()) {
      return new Entry<>("", JsonYamlPrinter.object(), new File(""));
    }
    throw new Failure("%s \"%s\" is not in %s".formatted(kind, name, shown()));
  }

  private static <T> Entry<T> typed(Entry<ObjectNode> entry, Class<T> type) {
    ObjectNode body = entry.value();
    body.remove("extensions");
    body.removeIf(value -> value.isNull() || (value.isString() && value.stringValue().isEmpty()));
    try {
      return new Entry<>(entry.name(), JSON.treeToValue(body, type), entry.file());
    } catch (JacksonException e) {
      String field = e.getPath().isEmpty() ? "" : e.getPath().getFirst().getPropertyName();
      throw KubeconfigFile.unusable(
          entry.file(), "\"%s\" has an invalid field %s".formatted(entry.name(), field));
    }
  }

  private String shown() {
    return files.stream()
        .map(each -> each.file().getPath())
        .collect(Collectors.joining(File.pathSeparator, "kubeconfig \"", "\""));
  }
}
