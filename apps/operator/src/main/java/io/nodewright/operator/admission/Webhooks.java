package io.nodewright.operator.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.admission.PolicyDefaults;
import io.nodewright.operator.certificates.CertificateIdentity;
import io.nodewright.operator.certificates.CertificateKeeper;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.operator.certificates.CertificateTimes;
import io.nodewright.operator.certificates.ServedCertificate;
import io.nodewright.operator.settings.Listen;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The webhooks of one replica: the server, and its certificate. Every replica serves, whoever
/// leads.
public final class Webhooks implements AutoCloseable {

  /// Where a webhook is called: `/<verb>-nodewright-nvidia-com-v1alpha1-<kind>`.
  private static final String PATH = "/%s-nodewright-nvidia-com-v1alpha1-%s";

  private final ServedCertificate served = new ServedCertificate();
  private final CertificateKeeper keeper;
  private final AdmissionServer server;

  /// Begins to serve; handshakes fail until the first certificate is there.
  ///
  /// @param client for look-ups, the Secret and the webhook configurations
  /// @throws IOException when the port cannot be had
  public Webhooks(
      Listen.At at,
      KubernetesClient client,
      CertificateIdentity identity,
      CertificateTimes times,
      CertificateSource source,
      AdmissionContext context)
      throws IOException {
    LookUps lookUps = new LookUps(client);
    ClusterWarnings warnings = new ClusterWarnings(context, lookUps, BestEffort.IN_ADMISSION);
    Map<String, Answerer> routes = new TreeMap<>(LegacyValidation.routes(lookUps));
    routes.putAll(
        Map.<String, Answerer>of(
            PATH.formatted("mutate", "nodewright"),
            _ -> AdmissionAnswer.adding(List.of()),
            PATH.formatted("validate", "nodewright"),
            new NodeWrightValidation(
                new RecordedOnNodes(context.nodes()), lookUps::policy, warnings::ofNodeWright),
            PATH.formatted("mutate", "deploymentpolicy"),
            request -> AdmissionAnswer.adding(PolicyDefaults.missing(request.object())),
            PATH.formatted("validate", "deploymentpolicy"),
            new PolicyValidation(lookUps::usersOf),
            PATH.formatted("validate", "maintenancepolicy"),
            new MaintenanceValidation(warnings, Clock.systemUTC())));
    server = new AdmissionServer(at, served.context(), routes);
    keeper = new CertificateKeeper(client, identity, times, source, served, Clock.systemUTC());
    keeper.start();
  }

  /// The port that is served.
  public int port() {
    return server.port();
  }

  /// Serial number of the certificate that is served; empty before the first.
  public String certificate() {
    return served.serial();
  }

  /// Whether API servers can call us.
  public boolean ready() {
    return keeper.ready();
  }

  /// How many looks at the Secret and the configurations have ended well.
  public long looks() {
    return keeper.looks();
  }

  /// Asks clients to go to another replica; requests are still answered.
  public void drain() {
    server.drain();
  }

  @Override
  public void close() {
    keeper.close();
    server.close();
  }
}
