package io.nodewright.operator.metrics;

import io.fabric8.kubernetes.api.model.authentication.TokenReview;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReview;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates a token with a TokenReview, then checks with a SubjectAccessReview that its user
/// may `get` the path.
final class ApiServerAccessReviews implements AccessReviews {

  private static final Logger LOG = LoggerFactory.getLogger(ApiServerAccessReviews.class);

  private final KubernetesClient client;
  private final String path;
  private final AtomicBoolean warned = new AtomicBoolean();

  /// @param client should have a short request timeout
  /// @param path the non-resource URL to authorize
  ApiServerAccessReviews(KubernetesClient client, String path) {
    this.client = client;
    this.path = path;
  }

  @Override
  public AccessDecision review(String token) {
    try {
      AccessDecision access = ask(token);
      warned.set(false);
      return access;
    } catch (KubernetesClientException e) {
      // Warn only once per outage, because scrapers retry every few seconds.
      (warned.getAndSet(true) ? LOG.atDebug() : LOG.atWarn())
          .addKeyValue("error", e.getMessage())
          .log("TokenReview or SubjectAccessReview failed; denying /metrics requests");
      return AccessDecision.UNDECIDED;
    }
  }

  private AccessDecision ask(String token) {
    TokenReview tokenReview =
        client
            .tokenReviews()
            .create(new TokenReviewBuilder().withNewSpec().withToken(token).endSpec().build());
    if (!Boolean.TRUE.equals(tokenReview.getStatus().getAuthenticated())) {
      return AccessDecision.UNKNOWN_READER;
    }
    UserInfo user = tokenReview.getStatus().getUser();
    SubjectAccessReview accessReview =
        client
            .authorization()
            .v1()
            .subjectAccessReview()
            .create(
                new SubjectAccessReviewBuilder()
                    .withNewSpec()
                    .withUser(user.getUsername())
                    .withUid(user.getUid())
                    .withGroups(user.getGroups())
                    .withExtra(user.getExtra())
                    .withNewNonResourceAttributes(path, "get")
                    .endSpec()
                    .build());
    return accessReview.getStatus().getAllowed() ? AccessDecision.GRANTED : AccessDecision.DENIED;
  }
}
