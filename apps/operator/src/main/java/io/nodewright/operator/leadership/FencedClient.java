package io.nodewright.operator.leadership;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.connection.Connection;
import java.time.Duration;

/// The client for all of the leader's writes. A write starts only while the fence is open, and is
/// aborted if the fence closes, which happens 5 s before the lease can pass to another replica.
public final class FencedClient {

  /// Outlasts the API server's own 34 s limit on a write, so that slow admission webhooks delay our
  /// writes without failing them.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(35);

  private final KubernetesClient reader;
  private final KubernetesClient writer;
  private final ApiRequest requests;
  private final WriteFence fence;

  /// @param client a client from [Connection], whose connections are shared
  public FencedClient(KubernetesClient client, WriteFence fence) {
    this.reader = Connection.withTimeout(client, REQUEST_TIMEOUT);
    this.writer = Connection.guarded(client, REQUEST_TIMEOUT, fence::isOpen);
    this.requests = new ApiRequest(writer, REQUEST_TIMEOUT);
    this.fence = fence;
  }

  /// Sends one patch.
  ///
  /// @param path below the API server's address, such as `/api/v1/nodes/gpu1/status`
  /// @return the object as it is then
  /// @throws FenceClosed when this process does not lead
  /// @throws io.fabric8.kubernetes.client.KubernetesClientException as the API server answered;
  ///   with code 0 when it did not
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

  /// The client, for exactly one write that begins now.
  ///
  /// @throws FenceClosed when this process does not lead
  public KubernetesClient forWrite() {
    fence.check();
    return writer;
  }

  /// The client, for a read.
  public KubernetesClient forRead() {
    return reader;
  }
}
