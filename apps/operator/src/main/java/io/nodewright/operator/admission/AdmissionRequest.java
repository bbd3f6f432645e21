package io.nodewright.operator.admission;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The request of an `admission.k8s.io/v1` AdmissionReview.
///
/// @param operation `CREATE`, `UPDATE` or `DELETE`
/// @param name the object's name; empty on a create that uses `generateName`
/// @param object the new object; missing on a delete
/// @param oldObject the stored object; missing on a create
record AdmissionRequest(
    String uid, String operation, String name, JsonNode object, JsonNode oldObject) {

  private static final JsonMapper JSON = JsonMapper.shared();

  /// Parses a request body.
  ///
  /// @throws IllegalArgumentException if it is not an AdmissionReview
  static AdmissionRequest read(byte[] body) {
    JsonNode review;
    try {
      review = JSON.readTree(body);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("invalid JSON: " + e.getOriginalMessage(), e);
    }
    JsonNode request = review.path("request");
    String uid = request.path("uid").asString("");
    if (!"admission.k8s.io/v1".equals(review.path("apiVersion").asString("")) || uid.isEmpty()) {
      throw new IllegalArgumentException("expected an admission.k8s.io/v1 AdmissionReview");
    }
    return new AdmissionRequest(
        uid,
        request.path("operation").asString(""),
        // When a whole collection is deleted, only oldObject has each object's name.
        request.at("/oldObject/metadata/name").asString(request.path("name").asString("")),
        request.path("object"),
        request.path("oldObject"));
  }

  boolean creates() {
    return "CREATE".equals(operation);
  }

  boolean deletes() {
    return "DELETE".equals(operation);
  }
}
