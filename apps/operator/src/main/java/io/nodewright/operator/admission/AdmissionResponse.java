package io.nodewright.operator.admission;

import io.nodewright.api.Keys;
import io.nodewright.api.admission.PolicyDefaults;
import io.nodewright.api.admission.Review;
import io.nodewright.api.admission.Warning;
import io.nodewright.api.internal.SafeguardFields;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The response to an admission request.
///
/// @param refusal the denial message; empty if the request is allowed
/// @param additions the values to patch into the object, by JSON Pointer
record AdmissionResponse(
    String refusal, List<String> warnings, List<Map.Entry<String, Object>> additions) {

  private static final JsonMapper JSON = JsonMapper.shared();
  private static final int FORBIDDEN = 403;

  AdmissionResponse {
    warnings = List.copyOf(warnings);
    additions = List.copyOf(additions);
  }

  static AdmissionResponse of(Review review) {
    return new AdmissionResponse(
        review.refusal(), review.warnings().stream().map(Warning::message).toList(), List.of());
  }

  static AdmissionResponse refused(String why) {
    return new AdmissionResponse(why, List.of(), List.of());
  }

  static AdmissionResponse adding(List<PolicyDefaults.Addition> additions) {
    return new AdmissionResponse(
        "",
        List.of(),
        additions.stream()
            .map(each -> Map.<String, Object>entry(each.path(), each.value()))
            .toList());
  }

  /// Allows the write, and brings its `safeguards` annotation up to date.
  static AdmissionResponse recording(SafeguardFields kind, AdmissionRequest request) {
    String path = "/metadata/annotations";
    JsonNode wanted = kind.annotations(request.object(), request.oldObject());
    return wanted.path(Keys.SAFEGUARDS).equals(request.object().at(path).path(Keys.SAFEGUARDS))
        ? adding(List.of())
        : new AdmissionResponse("", List.of(), List.of(Map.entry(path, wanted)));
  }

  AdmissionResponse withWarnings(List<String> more) {
    return new AdmissionResponse(
        refusal, Stream.concat(warnings.stream(), more.stream()).toList(), additions);
  }

  byte[] json(String uid) {
    Map<String, Object> response = new LinkedHashMap<>();
    response.put("uid", uid);
    response.put("allowed", refusal.isEmpty());
    if (!refusal.isEmpty()) {
      response.put("status", Map.of("code", FORBIDDEN, "reason", "Forbidden", "message", refusal));
    }
    if (!warnings.isEmpty()) {
      response.put("warnings", warnings);
    }
    if (!additions.isEmpty()) {
      List<Map<String, Object>> patch =
          additions.stream()
              .<Map<String, Object>>map(
                  each -> Map.of("op", "add", "path", each.getKey(), "value", each.getValue()))
              .toList();
      response.put("patchType", "JSONPatch");
      response.put("patch", Base64.getEncoder().encodeToString(JSON.writeValueAsBytes(patch)));
    }
    Map<String, Object> review = new LinkedHashMap<>();
    review.put("apiVersion", "admission.k8s.io/v1");
    review.put("kind", "AdmissionReview");
    review.put("response", response);
    return JSON.writeValueAsString(review).getBytes(StandardCharsets.UTF_8);
  }
}
