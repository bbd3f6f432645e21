package io.nodewright.cli.support;

import io.nodewright.api.job.JobLayout;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.masking.Masker;
import io.nodewright.masking.SensitiveForms;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Collects the packages' `env` and `configMap` values, which must be masked because a step may
/// have printed them.
final class PackageValues {
  private final ApiClient api;
  private final String namespace;
  private final Set<String> values = new HashSet<>();
  private @Nullable Masker masker;
  private final Map<String, JsonNode> referenced = new HashMap<>();
  private final SortedSet<String> errors = new TreeSet<>();

  PackageValues(ApiClient api, String namespace) {
    this.api = api;
    this.namespace = namespace;
  }

  /// Masks every value as if it were a Secret's, because a bundle is shared with other people.
  String mask(String text) {
    if (masker == null) {
      masker =
          new Masker(
              values.stream().flatMap(SensitiveForms::ofSecret), Stream.empty(), Masker.MASK);
    }
    return masker.maskWithUrls(text);
  }

  /// Whether every source of values could be read.
  boolean complete() {
    return errors.isEmpty();
  }

  SortedSet<String> errors() {
    return errors;
  }

  void addFrom(ResourceCollection source) {
    masker = null;
    try {
      source.read(
          api,
          object -> {
            add(object);
            object.path("data").forEach(file -> values.add(file.stringValue("")));
            // The last applied manifest can have values that the spec no longer has.
            object
                .path("metadata")
                .path("annotations")
                .forEach(each -> Redactor.parse(each.stringValue("")).ifPresent(this::add));
          });
    } catch (ApiFailure e) {
      errors.add(e.line());
    }
  }

  private void add(JsonNode object) {
    for (JsonNode containers : object.findValues("initContainers")) {
      containers.forEach(each -> each.path("env").forEach(this::addVariable));
    }
    for (JsonNode packages : object.findValues("packages")) {
      packages.forEach(each -> each.path("env").forEach(this::addVariable));
      packages.forEach(
          each -> each.path("configMap").forEach(file -> values.add(file.asString(""))));
    }
  }

  private void addVariable(JsonNode variable) {
    String name = variable.path("name").stringValue("");
    if (!JobLayout.OPERATOR_VARIABLES.contains(name) && !name.equals(JobLayout.COPY_DIR)) {
      values.add(variable.path("value").asString(""));
    }
    JsonNode from = variable.path("valueFrom");
    values.add(resolve("configmaps", from.path("configMapKeyRef")));
    values.add(
        new String(
            Base64.getDecoder().decode(resolve("secrets", from.path("secretKeyRef"))),
            StandardCharsets.UTF_8));
  }

  private String resolve(String resource, JsonNode reference) {
    String name = reference.path("name").stringValue("");
    if (name.isEmpty()) {
      return "";
    }
    String path =
        "/api/v1/namespaces/%s/%s/%s".formatted(namespace, resource, ApiClient.encoded(name));
    return referenced
        .computeIfAbsent(path, this::data)
        .path(reference.path("key").stringValue(""))
        .stringValue("");
  }

  private JsonNode data(String path) {
    try {
      return api.json(path).path("data");
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        errors.add(e.line());
      }
      return JsonYamlPrinter.object();
    }
  }
}
