package io.nodewright.cli.cluster;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// The operator's Deployment.
///
/// @param version the operator's version; empty if unknown
/// @param environment the container's environment variables; those set by `valueFrom` are empty
public record OperatorDeployment(
    String namespace, String version, SortedMap<String, String> environment) {

  private static final String TAINT_VARIABLE = "RUNTIME_REQUIRED_TAINT";
  private static final String COPY_DIR_VARIABLE = "COPY_DIR_ROOT";

  public OperatorDeployment {
    environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
  }

  /// Whether a Deployment labeled `controller-manager` is the NodeWright operator, judged by its
  /// name labels or by two environment variables that only this operator has.
  static boolean isOperator(JsonNode deployment) {
    JsonNode labels = deployment.path("metadata").path("labels");
    return isOperatorName(labels.path("app.kubernetes.io/part-of").stringValue(""))
        || isOperatorName(labels.path("app.kubernetes.io/name").stringValue(""))
        || hasOperatorContainer(deployment);
  }

  static OperatorDeployment of(JsonNode deployment) {
    SortedMap<String, String> environment = new TreeMap<>();
    JsonNode container = operatorContainer(deployment);
    for (JsonNode variable : container.path("env")) {
      environment.put(
          variable.path("name").stringValue(""), variable.path("value").stringValue(""));
    }
    return new OperatorDeployment(
        deployment.path("metadata").path("namespace").stringValue(""),
        version(container.path("image").stringValue(""), deployment),
        environment);
  }

  private static String version(String image, JsonNode deployment) {
    String tag = tag(image);
    return OperatorVersion.isVersion(tag)
        ? OperatorVersion.normalize(tag)
        : OperatorVersion.normalize(
            deployment
                .path("metadata")
                .path("labels")
                .path("app.kubernetes.io/version")
                .stringValue(""));
  }

  /// The tag of an image reference; empty when it has none.
  static String tag(String image) {
    String undigested = image.contains("@") ? image.substring(0, image.indexOf('@')) : image;
    int colon = undigested.lastIndexOf(':');
    return colon < 0 || undigested.indexOf('/', colon) >= 0 ? "" : undigested.substring(colon + 1);
  }

  private static boolean isOperatorName(String value) {
    return value.equals("nodewright") || value.equals("skyhook-operator");
  }

  private static boolean hasOperatorContainer(JsonNode deployment) {
    for (JsonNode container : containers(deployment)) {
      if (hasOperatorVariables(container)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasOperatorVariables(JsonNode container) {
    boolean one = false;
    boolean two = false;
    for (JsonNode variable : container.path("env")) {
      String name = variable.path("name").stringValue("");
      one |= name.equals(TAINT_VARIABLE);
      two |= name.equals(COPY_DIR_VARIABLE);
    }
    return one && two;
  }

  /// The container that has the operator's environment variables, or else the first container.
  private static JsonNode operatorContainer(JsonNode deployment) {
    for (JsonNode container : containers(deployment)) {
      if (hasOperatorVariables(container)) {
        return container;
      }
    }
    return containers(deployment).path(0);
  }

  private static JsonNode containers(JsonNode deployment) {
    return deployment.path("spec").path("template").path("spec").path("containers");
  }
}
