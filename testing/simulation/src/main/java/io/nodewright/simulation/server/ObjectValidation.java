package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// The API server's built-in validation of sizes, names, labels and immutable fields.
final class ObjectValidation {

  /// The limit in bytes for all annotation keys and values of an object.
  static final int ANNOTATIONS = 256 << 10;

  /// The limit in bytes for all values of a ConfigMap.
  static final int CONFIG_MAP = 1 << 20;

  /// etcd's limit in bytes for one object.
  static final int OBJECT = 3 << 19;

  private static final int LONGEST_NAME = 253;
  private static final int LONGEST_LABEL = 63;
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]*[a-z0-9])?");
  private static final Pattern LABEL =
      Pattern.compile("([A-Za-z0-9]([-_.A-Za-z0-9]*[A-Za-z0-9])?)?");
  private static final Pattern DATA_KEY = Pattern.compile("[-._a-zA-Z0-9]+");

  private ObjectValidation() {}

  /// @throws ApiFailure if the new object is invalid
  static <T extends HasMetadata> void check(Kind<T> kind, T created) {
    String name = created.getMetadata().getName();
    if (name.length() > LONGEST_NAME || !NAME.matcher(name).matches()) {
      throw ApiFailure.invalid(kind, name, "metadata.name: Invalid value: \"%s\"".formatted(name));
    }
    if (created instanceof Job job && !runsSomething(job)) {
      throw ApiFailure.invalid(kind, name, "spec.template.spec.containers: Required value");
    }
    checkLabels(kind, created);
    checkSizes(kind, created);
  }

  private static boolean runsSomething(Job job) {
    return job.getSpec().getTemplate() != null
        && job.getSpec().getTemplate().getSpec() != null
        && !NullDefaults.list(job.getSpec().getTemplate().getSpec().getContainers()).isEmpty();
  }

  /// @throws ApiFailure if the update is invalid
  static <T extends HasMetadata> void checkChange(Kind<T> kind, T before, T after) {
    if (!Objects.equals(before.getMetadata().getLabels(), after.getMetadata().getLabels())) {
      checkLabels(kind, after);
    }
    if (before instanceof Job old && after instanceof Job job) {
      checkTemplate(old, job);
    }
    checkSizes(kind, after);
  }

  private static void checkTemplate(Job before, Job after) {
    boolean fixed =
        Objects.equals(before.getSpec().getTemplate(), after.getSpec().getTemplate())
            && Objects.equals(before.getSpec().getCompletions(), after.getSpec().getCompletions())
            && Objects.equals(
                before.getSpec().getPodFailurePolicy(), after.getSpec().getPodFailurePolicy());
    if (!fixed) {
      throw ApiFailure.invalid(
          Kind.JOB, after.getMetadata().getName(), "spec.template: field is immutable");
    }
  }

  private static void checkLabels(Kind<?> kind, HasMetadata object) {
    for (Map.Entry<String, String> label :
        NullDefaults.map(object.getMetadata().getLabels()).entrySet()) {
      String value = label.getValue();
      if (value.length() > LONGEST_LABEL || !LABEL.matcher(value).matches()) {
        throw ApiFailure.invalid(
            kind,
            object.getMetadata().getName(),
            "metadata.labels: Invalid value: \"%s\"".formatted(value));
      }
    }
  }

  private static void checkSizes(Kind<?> kind, HasMetadata object) {
    String name = object.getMetadata().getName();
    if (total(NullDefaults.map(object.getMetadata().getAnnotations())) > ANNOTATIONS) {
      throw ApiFailure.invalid(
          kind,
          name,
          "metadata.annotations: Too long: may not be more than %d bytes".formatted(ANNOTATIONS));
    }
    if (object instanceof ConfigMap map) {
      Map<String, String> data = NullDefaults.map(map.getData());
      for (String key : data.keySet()) {
        if (key.length() > LONGEST_NAME || !DATA_KEY.matcher(key).matches()) {
          throw ApiFailure.invalid(
              kind, name, "data[%s]: Invalid value: \"%s\"".formatted(key, key));
        }
      }
      if (data.values().stream().mapToInt(ObjectValidation::bytes).sum() > CONFIG_MAP) {
        throw ApiFailure.invalid(
            kind, name, "[]: Too long: may not be more than %d bytes".formatted(CONFIG_MAP));
      }
    }
    if (object instanceof NodeWright nodeWright && mayBeLarge(nodeWright)) {
      int size = PatchableField.JSON.writeValueAsBytes(nodeWright).length;
      if (size > OBJECT) {
        throw new ApiFailure(500, "InternalError", "etcdserver: request is too large");
      }
    }
  }

  /// Whether the status lists enough nodes to approach etcd's limit. Only then is it worth
  /// serializing the object to measure it.
  private static boolean mayBeLarge(NodeWright nodeWright) {
    return nodeWright.getStatus() != null
        && NullDefaults.map(nodeWright.getStatus().nodeStatus()).size() > 500;
  }

  private static int total(Map<String, String> texts) {
    int total = 0;
    for (Map.Entry<String, String> each : texts.entrySet()) {
      total += bytes(each.getKey()) + bytes(each.getValue());
    }
    return total;
  }

  private static int bytes(String text) {
    // For speed, short strings are assumed to be ASCII.
    return text.length() < 1_024 ? text.length() : text.getBytes(StandardCharsets.UTF_8).length;
  }
}
