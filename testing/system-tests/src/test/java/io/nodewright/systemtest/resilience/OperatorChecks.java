package io.nodewright.systemtest.resilience;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;

/// Checks the operator's liveness and a rollout's completion from outside the process.
final class OperatorChecks {

  private OperatorChecks() {}

  /// The status code of the liveness probe.
  static int liveness(OperatorProcess operator) {
    try {
      URI probe = URI.create("http://" + operator.probeAddress() + "/healthz");
      HttpURLConnection request = (HttpURLConnection) probe.toURL().openConnection();
      request.setReadTimeout(30_000);
      return request.getResponseCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static boolean complete(Sandbox sandbox, String nodeWright) {
    NodeWright stored = sandbox.client().resources(NodeWright.class).withName(nodeWright).require();
    return NodeWrightViews.of(stored).status().status() == Status.COMPLETE;
  }
}
