# The status of a rollout in progress.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: gpu-tuning, generation: 4}
status:
  status: in_progress
  observedGeneration: 3
  completeNodes: 1/3
  nodesInProgress: 1
  packageList: base:1.0.0,driver:2.1.0
  nodeStatus: {node-a: complete, node-b: in_progress, node-c: blocked}
  nodeState:
    node-a:
      "base|1.0.0":   {name: base, version: 1.0.0, image: registry.example/pkgs/base, stage: config, state: complete}
      "driver|2.1.0": {name: driver, version: 2.1.0, image: registry.example/pkgs/driver, stage: post-interrupt, state: complete}
    node-b:
      "base|1.0.0":   {name: base, version: 1.0.0, image: registry.example/pkgs/base, stage: config, state: complete, restarts: 1}
      "driver|2.1.0": {name: driver, version: 2.1.0, image: registry.example/pkgs/driver, stage: interrupt, state: in_progress, interruptPending: true}
  nodePriority: {node-b: "2026-03-04T10:15:00Z"}
  nodeOrderOffset: 1
  nodeOrder: {node-b: 1}
  nodeBootIds: {node-a: 6f0c7b1e-0000-4000-8000-00000000000a, node-b: 6f0c7b1e-0000-4000-8000-00000000000b, node-c: 6f0c7b1e-0000-4000-8000-00000000000c}
  configUpdates: {driver: [driver.conf]}
  compartmentStatuses:
    canary:      {matched: 1, ceiling: 1, inProgress: 0, completed: 1, progressPercent: 100, batchState: {currentBatch: 2, completedNodes: 1, lastBatchSize: 1}}
    __default__: {matched: 2, ceiling: 1, inProgress: 1, completed: 0, progressPercent: 0, batchState: {currentBatch: 1, currentBatchNodes: [node-b]}}
  conditions:
    - {type: Ready, status: "False", reason: Progressing, observedGeneration: 4, lastTransitionTime: "2026-03-04T10:14:58Z",
       message: "1/3 nodes complete (node-a), 1 in progress (node-b), 1 blocked (node-c)"}
    - {type: nodewright.nvidia.com/Ready, status: "False", reason: Progressing, observedGeneration: 4, lastTransitionTime: "2026-03-04T10:14:58Z",
       message: "1/3 nodes complete (node-a), 1 in progress (node-b), 1 blocked (node-c)"}
    - {type: nodewright.nvidia.com/Transition, status: "False", reason: in_progress, observedGeneration: 4, lastTransitionTime: "2026-03-04T10:15:00Z",
       message: "Transitioned [waiting] -> [in_progress]"}
    - {type: NodesIgnored, status: "True", reason: NodesIgnored, observedGeneration: 4, lastTransitionTime: "2026-03-04T09:00:00Z",
       message: "Node [node-c] has ignore label set. Skipping."}
    - {type: TaintNotTolerable, status: "False", reason: TaintNotTolerable, observedGeneration: 4, lastTransitionTime: "2026-03-04T09:00:00Z",
       message: "All nodes have tolerable taints."}
    - {type: ApplyPackage, status: "True", reason: ApplyPackage, observedGeneration: 4, lastTransitionTime: "2026-03-04T10:14:58Z",
       message: "Applying package [driver:2.1.0] to node [node-b]"}
