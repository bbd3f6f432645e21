package io.nodewright.operator.leadership;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.connection.Connection;
import java.time.Duration;

/// The client for all of the leader's writes. A write starts only while the [WriteFence] is open,
/// and is aborted when it closes. The fence closes 5 s before another replica can take the lease.
public final class FencedClient {

  /// Outlasts the API server's own 34 s limit on a write, so that slow admission webhooks delay our
  /// writes without failing them.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(35);

  private final KubernetesClient reader;
  private final KubernetesClient writer;
  private final SingleRequestSender requests;
  private final WriteFence fence;

  /// @param client a client from [Connection], whose connections are shared
  public FencedClient(KubernetesClient client, WriteFence fence) {
    this.reader = Connection.withTimeout(client, REQUEST_TIMEOUT);
    this.writer = Connection.guarded(client, REQUEST_TIMEOUT, fence::isOpen);
    this.requests = new SingleRequestSender(writer, REQUEST_TIMEOUT);
    this.fence = fence;
  }

  /// Sends one patch, and returns the patched object.
  ///
  /// @param path an API path, such as `/api/v1/nodes/gpu1/status`
  /// @throws io.nodewright.controller.port.NotLeaderException if this replica is not the leader
  /// @throws io.fabric8.kubernetes.client.KubernetesClientException with the response's status
  ///   code, or 0 if there was no response
  public <T> T patch(String path, PatchType type, String body, Class<T> kind) {
    fence.check();
    String response = requests.send("PATCH", path, type.getContentType(), body);
    return writer.getKubernetesSerialization().unmarshal(response, kind);
  }

  /// Sends `body` as JSON and returns the decoded response. Throws as [#patch] does.
  public Object send(String method, String path, Object body) {
    fence.check();
    KubernetesSerialization json = writer.getKubernetesSerialization();
    return json.unmarshal(requests.send(method, path, "application/json", json.asJson(body)));
  }

  /// Checks leadership and returns the client for writes. Call it again for each write.
  ///
  /// @throws io.nodewright.controller.port.NotLeaderException if this replica is not the leader
  public KubernetesClient forWrite() {
    fence.check();
    return writer;
  }

  /// The client for reads, which do not require leadership.
  public KubernetesClient forRead() {
    return reader;
  }
}
