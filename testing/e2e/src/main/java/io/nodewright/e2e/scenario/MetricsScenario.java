package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;

/// Checks that the metrics endpoint requires a ServiceAccount with the metrics reader role.
public record MetricsScenario(RealCluster cluster, HelmRelease install) {
  private static final int PORT = 8443;

  /// How long a new role binding may take to become effective.
  private static final Duration GRANTED = Duration.ofSeconds(30);

  /// Runs the scenario and returns a one-line summary.
  public String read() throws IOException, InterruptedException, GeneralSecurityException {
    cluster.apply(
        """
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: scraper, namespace: default}
        """);
    List<URI> all =
        install.pods().stream()
            .map(pod -> "https://%s:%d/metrics".formatted(pod.getStatus().getPodIP(), PORT))
            .map(URI::create)
            .toList();
    URI uri = all.getFirst();
    // The operator generates a new certificate for metrics at each start.
    SSLContext any =
        SSLUtils.sslContext(null, SSLUtils.trustManagers(null, null, true, null, null));
    try (HttpClient http = HttpClient.newBuilder().sslContext(any).build()) {
      int before = ask(http, uri, token()).statusCode();
      CheckFailedException.unless(
          before == 403, uri + ": status " + before + " for a ServiceAccount without the role");
      cluster.apply(
          """
          apiVersion: rbac.authorization.k8s.io/v1
          kind: ClusterRoleBinding
          metadata: {name: scraper}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nodewright-metrics-reader}
          subjects: [{kind: ServiceAccount, name: scraper, namespace: default}]
          """);
      AtomicReference<String> read = new AtomicReference<>("");
      // Try every replica, because only the leader exports NodeWright series. Use a new token for
      // each attempt, because the operator caches a token's authorization result.
      Await.until(
          "one of " + all + " serves NodeWright metrics to the scraper",
          GRANTED,
          () ->
              all.stream()
                  .anyMatch(
                      one -> {
                        read.set(granted(http, one));
                        return read.get().contains("nodewright_");
                      }));
      String metrics = read.get();
      long series =
          metrics.lines().filter(line -> !line.startsWith("#") && !line.isBlank()).count();
      return "%d series; refused without the role".formatted(series);
    }
  }

  /// The metrics; empty while access is denied.
  private String granted(HttpClient http, URI uri) {
    try {
      HttpResponse<String> answer = ask(http, uri, token());
      return answer.statusCode() == 200 ? answer.body() : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while reading metrics", e);
    }
  }

  /// A new token for the scraper's ServiceAccount.
  public String token() {
    return cluster
        .client()
        .serviceAccounts()
        .inNamespace("default")
        .withName("scraper")
        .tokenRequest(new TokenRequestBuilder().withNewSpec().endSpec().build())
        .getStatus()
        .getToken();
  }

  private static HttpResponse<String> ask(HttpClient http, URI uri, String token)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
