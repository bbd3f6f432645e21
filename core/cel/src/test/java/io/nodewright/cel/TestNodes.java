package io.nodewright.cel;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

final class TestNodes {
  private TestNodes() {}

  /// A Ready node under memory pressure, with eight NVIDIA GPUs and no AMD GPU.
  static Node aNode() {
    return new KubernetesSerialization()
        .unmarshal(
            """
            apiVersion: v1
            kind: Node
            metadata:
              name: gpu1
              generation: 3
              resourceVersion: "41"
              creationTimestamp: "2030-01-01T00:00:00Z"
              labels: {pool: gpu, driver: 570.86.15}
            spec:
              podCIDRs: [10.0.0.0/24]
              taints: [{key: dedicated, effect: NoSchedule}]
            status:
              allocatable:
                {amd.com/gpu: "0", cpu: 95690m, memory: 2Gi, nvidia.com/gpu: "8", rdma/hca: 1k}
              addresses:
                - {type: InternalIP, address: 10.0.0.1}
                - {type: InternalIP, address: "fd00::1"}
              conditions:
                - {type: MemoryPressure, status: "True"}
                - {type: Ready, status: "True", lastHeartbeatTime: "2030-01-02T00:00:00Z"}
              daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
              features: {supplementalGroupsPolicy: true}
              nodeInfo: {kernelVersion: 6.8.0-31-generic, kubeletVersion: v1.34.3, swap: {capacity: 0}}
              runtimeHandlers: [{name: runc, features: {userNamespaces: true}}]
              newerThanTheModel: {ok: true}
            """,
            Node.class);
  }
}
