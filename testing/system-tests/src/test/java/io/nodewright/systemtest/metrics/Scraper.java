package io.nodewright.systemtest.metrics;

import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/// Reads metrics as a monitoring system does: with a token, and without verifying the certificate.
public final class Scraper implements AutoCloseable {

  private final HttpClient client;
  private final String address;

  /// @param address as `host:port`
  public Scraper(String address) throws GeneralSecurityException {
    try {
      SSLContext context =
          SSLUtils.sslContext(null, SSLUtils.trustManagers(null, null, true, null, null));
      client = HttpClient.newBuilder().sslContext(context).build();
    } catch (IOException e) {
      throw new GeneralSecurityException(e);
    }
    this.address = address;
  }

  /// An HTTP response; status 0 if the connection was refused.
  public record Response(int status, String body) {

    boolean hasSeries(String series) {
      return status == 200 && body.lines().anyMatch(line -> line.startsWith(series));
    }

    /// The value of a series, given with all its labels. Fails if there is none.
    public double value(String series) {
      return body.lines()
          .filter(line -> line.startsWith(series + " "))
          .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no series " + series));
    }
  }

  /// Requests `/metrics`; an empty `token` sends no credentials.
  public Response scrape(String token) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("https://" + address + "/metrics"))
            .timeout(Duration.ofMinutes(1));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    try {
      HttpResponse<String> answer =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Response(answer.statusCode(), answer.body());
    } catch (ConnectException e) {
      return new Response(0, "");
    } catch (IOException e) {
      throw new AssertionError("no scrape", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
