package io.nodewright.operator.admission;

import io.nodewright.api.admission.PolicyRules;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import java.util.List;
import java.util.function.Function;

/// The validating webhook for DeploymentPolicies.
///
/// @param users given a policy's name, lists the NodeWrights that reference it
record DeploymentPolicyValidation(Function<String, List<String>> users)
    implements AdmissionWebhook {

  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    if (request.deletes()) {
      return AdmissionResponse.of(
          PolicyRules.onDelete(request.name(), users.apply(request.name())));
    }
    try {
      DeploymentPolicy written = ObjectDecoder.read(request.object(), DeploymentPolicy.class);
      return AdmissionResponse.of(
          request.creates()
              ? PolicyRules.onCreate(written)
              : PolicyRules.onUpdate(stored(request), written));
    } catch (ObjectDecoder.DecodingException e) {
      return AdmissionResponse.refused(String.valueOf(e.getMessage()));
    }
  }

  private static DeploymentPolicy stored(AdmissionRequest request) {
    try {
      return ObjectDecoder.read(request.oldObject(), DeploymentPolicy.class);
    } catch (ObjectDecoder.DecodingException e) {
      return new DeploymentPolicy(); // treat it as empty, so that an update can fix it
    }
  }
}
