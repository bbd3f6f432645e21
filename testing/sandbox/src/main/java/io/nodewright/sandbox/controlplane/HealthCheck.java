package io.nodewright.sandbox.controlplane;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/// An HTTP readiness check of a control plane component.
final class HealthCheck {
  private final HttpClient client;
  private final HttpRequest request;

  private HealthCheck(HttpClient client, String url) {
    this.client = client;
    this.request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(2)).build();
  }

  static HealthCheck at(HttpClient client, String url) {
    return new HealthCheck(client, url);
  }

  boolean ready() {
    try {
      return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", e);
    }
  }
}
