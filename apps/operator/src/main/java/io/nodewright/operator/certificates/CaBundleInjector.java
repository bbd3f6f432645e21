package io.nodewright.operator.certificates;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Reads and injects the `caBundle` of our webhooks, and of no others. A webhook is ours if it
/// calls our Service and its configuration has the `nodewright.nvidia.com/webhook-config` label.
final class CaBundleInjector {

  private final KubernetesClient client;
  private final CertificateIdentity identity;

  CaBundleInjector(KubernetesClient client, CertificateIdentity identity) {
    this.client = client;
    this.identity = identity;
  }

  /// A snapshot of the labeled webhook configurations.
  ///
  /// @param bundles the PEM `caBundle` of each of our webhooks; an empty string if it is unset
  /// @param callsOtherService whether a labeled webhook calls another Service in our namespace
  record CaBundles(List<String> bundles, boolean callsOtherService) {
    CaBundles {
      bundles = List.copyOf(bundles);
    }

    /// Whether we may issue a certificate. False if the labeled webhooks call another Service in
    /// this namespace and none calls ours: the two Services' pods would keep overwriting each
    /// other's certificate.
    boolean mayIssue() {
      return !bundles.isEmpty() || !callsOtherService;
    }

    /// Whether all of our webhooks trust the certificate.
    boolean accepts(ServingCertificate certificate, Instant now) {
      return bundles.stream().allMatch(each -> certificate.signedByAny(authorities(each), now));
    }

    /// Every unexpired CA in any of the bundles.
    List<X509Certificate> trusted(Instant now) {
      return bundles.stream()
          .flatMap(each -> authorities(each).stream())
          .filter(each -> now.isBefore(each.getNotAfter().toInstant()))
          .distinct()
          .toList();
    }

    private static List<X509Certificate> authorities(String bundle) {
      try {
        return Pem.certificates(bundle.getBytes(StandardCharsets.UTF_8));
      } catch (UnusableCertificateException e) {
        return List.of(); // a malformed caBundle trusts nothing until it is injected again
      }
    }
  }

  /// Reads all labeled webhook configurations.
  ///
  /// @throws io.fabric8.kubernetes.client.KubernetesClientException if a list fails
  CaBundles read() {
    List<String> ours = new ArrayList<>();
    boolean others = false;
    for (WebhookClientConfig each : entries()) {
      if (callsUs(each)) {
        ours.add(bundle(each));
      } else if (each.getService() != null
          && identity.namespace().equals(each.getService().getNamespace())) {
        others = true;
      }
    }
    return new CaBundles(ours, others);
  }

  /// Sets the `caBundle` of each of our webhooks, where it differs.
  ///
  /// @param bundle CA certificates in PEM format
  /// @return whether anything was written
  /// @throws io.fabric8.kubernetes.client.KubernetesClientException if an update fails; the next
  ///   reconcile retries conflicts
  boolean inject(String bundle) {
    boolean written = false;
    for (ValidatingWebhookConfiguration each : validating()) {
      written |= inject(each, webhooks(each), ValidatingWebhook::getClientConfig, bundle);
    }
    for (MutatingWebhookConfiguration each : mutating()) {
      written |= inject(each, webhooks(each), MutatingWebhook::getClientConfig, bundle);
    }
    return written;
  }

  private <T> boolean inject(
      HasMetadata configuration,
      List<T> webhooks,
      Function<T, WebhookClientConfig> target,
      String bundle) {
    List<WebhookClientConfig> stale =
        webhooks.stream()
            .map(target)
            .filter(Objects::nonNull)
            .filter(each -> callsUs(each) && !bundle(each).equals(bundle))
            .toList();
    if (stale.isEmpty()) {
      return false;
    }
    String encoded = Base64.getEncoder().encodeToString(bundle.getBytes(StandardCharsets.UTF_8));
    stale.forEach(each -> each.setCaBundle(encoded));
    client
        .resource(configuration)
        .lockResourceVersion(configuration.getMetadata().getResourceVersion())
        .update();
    return true;
  }

  private List<WebhookClientConfig> entries() {
    List<WebhookClientConfig> all = new ArrayList<>();
    validating().forEach(each -> webhooks(each).forEach(one -> all.add(one.getClientConfig())));
    mutating().forEach(each -> webhooks(each).forEach(one -> all.add(one.getClientConfig())));
    all.removeIf(Objects::isNull);
    return all;
  }

  private List<ValidatingWebhookConfiguration> validating() {
    return client
        .admissionRegistration()
        .v1()
        .validatingWebhookConfigurations()
        .withLabel(Keys.WEBHOOK_CONFIG)
        .list()
        .getItems();
  }

  private List<MutatingWebhookConfiguration> mutating() {
    return client
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .withLabel(Keys.WEBHOOK_CONFIG)
        .list()
        .getItems();
  }

  private static List<ValidatingWebhook> webhooks(ValidatingWebhookConfiguration configuration) {
    return NullDefaults.list(configuration.getWebhooks());
  }

  private static List<MutatingWebhook> webhooks(MutatingWebhookConfiguration configuration) {
    return NullDefaults.list(configuration.getWebhooks());
  }

  private boolean callsUs(WebhookClientConfig target) {
    return target.getService() != null
        && identity.service().equals(target.getService().getName())
        && identity.namespace().equals(target.getService().getNamespace());
  }

  private static String bundle(WebhookClientConfig target) {
    try {
      return new String(
          Base64.getDecoder().decode(NullDefaults.text(target.getCaBundle())),
          StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return "";
    }
  }
}
