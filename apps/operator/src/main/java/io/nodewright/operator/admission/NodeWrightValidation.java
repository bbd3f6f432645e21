package io.nodewright.operator.admission;

import io.nodewright.api.admission.NodeWrightRules;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.RecordedPackages;
import io.nodewright.api.admission.Review;
import io.nodewright.api.admission.Surroundings;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.function.Function;

/// The validating webhook for NodeWrights.
///
/// @param recorded finds the nodes that have state for the stored object's packages
/// @param policies given a name, tells whether that DeploymentPolicy exists
record NodeWrightValidation(
    Function<NodeWright, RecordedPackages> recorded,
    Function<String, PolicyPresence> policies,
    ClusterWarnings clusterWarnings)
    implements AdmissionWebhook {

  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    if (request.deletes()) {
      NodeWright stored = stored(request);
      return AdmissionResponse.of(
              NodeWrightRules.onDelete(NodeWrightViews.of(stored), recorded.apply(stored)))
          .withWarnings(clusterWarnings.ofDeletion(stored));
    }
    NodeWright written;
    try {
      written = ObjectDecoder.read(request.object(), NodeWright.class);
    } catch (ObjectDecoder.DecodingException e) {
      return AdmissionResponse.refused(
          "validating NodeWright \"%s\": %s".formatted(request.name(), e.getMessage()));
    }
    Review review = review(request, written);
    boolean rollsOut =
        !review.refused()
            && written.getMetadata().getDeletionTimestamp() == null
            && !request.object().path("spec").equals(request.oldObject().path("spec"));
    return AdmissionResponse.of(review)
        .withWarnings(rollsOut ? clusterWarnings.ofNodeWright(written) : List.of());
  }

  private Review review(AdmissionRequest request, NodeWright written) {
    if (request.creates()) {
      return NodeWrightRules.onCreate(written, new Surroundings(RecordedPackages.NONE, policies));
    }
    NodeWright stored = stored(request);
    return NodeWrightRules.onUpdate(
        stored, written, new Surroundings(recorded.apply(stored), policies));
  }

  /// Decodes the request's old object. If that fails, returns an empty NodeWright, so that an
  /// update can fix the stored one.
  private static NodeWright stored(AdmissionRequest request) {
    try {
      return ObjectDecoder.read(request.oldObject(), NodeWright.class);
    } catch (ObjectDecoder.DecodingException e) {
      NodeWright unread = new NodeWright();
      unread.getMetadata().setName(request.name());
      return unread;
    }
  }
}
