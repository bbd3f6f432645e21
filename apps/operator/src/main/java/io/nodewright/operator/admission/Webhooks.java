package io.nodewright.operator.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.admission.PolicyDefaults;
import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.operator.certificates.CertificateIdentity;
import io.nodewright.operator.certificates.CertificateReconciler;
import io.nodewright.operator.certificates.CertificateRotationTiming;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.operator.certificates.ReloadableCertificate;
import io.nodewright.operator.settings.ListenAddress;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;

/// Runs the admission server and manages its certificate. Every replica serves webhooks, not only
/// the leader.
public final class Webhooks implements AutoCloseable {

  /// Format of a webhook's URL path. Takes `mutate` or `validate`, and the lower-case kind.
  private static final String PATH = "/%s-nodewright-nvidia-com-v1alpha1-%s";

  private final ReloadableCertificate served = new ReloadableCertificate();
  private final CertificateReconciler keeper;
  private final AdmissionServer server;

  /// Starts the server. TLS handshakes fail until the first certificate is loaded.
  ///
  /// @param client for admission lookups, the certificate Secret and the webhook configurations
  /// @throws IOException if the port cannot be bound
  public Webhooks(
      ListenAddress.HostPort at,
      KubernetesClient client,
      CertificateIdentity identity,
      CertificateRotationTiming times,
      CertificateSource source,
      AdmissionContext context)
      throws IOException {
    LiveLookups lookUps = new LiveLookups(client);
    ClusterWarnings warnings =
        new ClusterWarnings(context, lookUps, BestEffortLookups.IN_ADMISSION);
    Map<String, AdmissionWebhook> routes = new TreeMap<>(LegacyValidation.routes(lookUps));
    routes.putAll(
        Map.<String, AdmissionWebhook>of(
            PATH.formatted("mutate", "nodewright"),
            new NodeWrightMutation(),
            PATH.formatted("validate", "nodewright"),
            new NodeWrightValidation(
                new RecordedPackagesLookup(context.nodes()), lookUps::policy, warnings),
            PATH.formatted("mutate", "deploymentpolicy"),
            request -> AdmissionResponse.adding(PolicyDefaults.missing(request.object())),
            PATH.formatted("validate", "deploymentpolicy"),
            new DeploymentPolicyValidation(lookUps::usersOf),
            PATH.formatted("mutate", "maintenancepolicy"),
            request -> AdmissionResponse.recording(SafeguardFields.MAINTENANCE_POLICY, request),
            PATH.formatted("validate", "maintenancepolicy"),
            new MaintenanceValidation(warnings, Clock.systemUTC())));
    // The mutating webhooks precede the schema, whose error for a dropped key would hide the cause.
    routes.replaceAll(
        (path, webhook) -> path.startsWith("/mutate") ? new NullKeyCheck(webhook) : webhook);
    server = new AdmissionServer(at, served.context(), routes);
    keeper = new CertificateReconciler(client, identity, times, source, served, Clock.systemUTC());
    keeper.start();
  }

  public int port() {
    return server.port();
  }

  /// Serial number of the serving certificate; empty until one is loaded.
  public String certificate() {
    return served.serial();
  }

  /// Whether the serving certificate is valid and trusted by the webhook configurations.
  public boolean ready() {
    return keeper.ready();
  }

  public long certificateReconciles() {
    return keeper.reconciles();
  }

  /// Makes clients reconnect to another replica. Requests are still served.
  public void drain() {
    server.drain();
  }

  @Override
  public void close() {
    keeper.close();
    server.close();
  }
}
