package io.nodewright.operator.admission;

import io.nodewright.api.admission.PolicyDefaults;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.Review;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.LegacyRules;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// The validating webhook for a kind in the deprecated Skyhook API group.
record LegacyValidation(LegacyKind kind, LiveLookups lookUps) implements AdmissionWebhook {

  private static final String PATH = "/%s-skyhook-nvidia-com-v1alpha1-%s";

  /// All webhooks for the Skyhook API group, by URL path.
  static Map<String, AdmissionWebhook> routes(LiveLookups lookUps) {
    return Map.of(
        PATH.formatted("mutate", "skyhook"),
        new NodeWrightMutation(),
        PATH.formatted("validate", "skyhook"),
        new LegacyValidation(LegacyKind.SKYHOOK, lookUps),
        PATH.formatted("mutate", "deploymentpolicy"),
        request -> AdmissionResponse.adding(PolicyDefaults.missing(request.object())),
        PATH.formatted("validate", "deploymentpolicy"),
        new LegacyValidation(LegacyKind.POLICY, lookUps));
  }

  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    if (request.deletes()) {
      return AdmissionResponse.of(onDelete(Conversion.name(request.oldObject())));
    }
    LegacyRules rules =
        new LegacyRules(
            kind,
            name -> exists(kind.targetPath(), name),
            name ->
                exists(LegacyKind.POLICY.path(), name)
                    ? PolicyPresence.PRESENT
                    : PolicyPresence.MISSING);
    return AdmissionResponse.of(
        request.creates()
            ? rules.onCreate(request.object())
            : rules.onUpdate(request.oldObject(), request.object()));
  }

  private Review onDelete(String name) {
    return switch (kind) {
      case SKYHOOK -> Review.ACCEPTED;
      case POLICY ->
          LegacyRules.onPolicyDelete(name, lookUps.json(LegacyKind.SKYHOOK.path()).path("items"));
    };
  }

  private boolean exists(String collection, String name) {
    return !lookUps
        .json(collection + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8))
        .isMissingNode();
  }
}
