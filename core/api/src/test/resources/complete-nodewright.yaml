# A NodeWright with every field that can be combined with the others.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: storage-tune
  uid: 2d1f7c52-0000-4000-8000-000000000001
  resourceVersion: "77"
  generation: 4
  creationTimestamp: "2026-03-04T10:00:00Z"
  finalizers: [nodewright.nvidia.com/nodewright]
  annotations:
    nodewright.nvidia.com/pause: "false"
    nodewright.nvidia.com/disable: "true"
    nodewright.nvidia.com/version: v0.21.0
spec:
  nodeSelectors:
    matchLabels: {example.com/pool: storage}
    matchExpressions:
      - {key: example.com/role, operator: DoesNotExist}
      - {key: example.com/zone, operator: In, values: [a, b]}
  interruptionBudget: {count: 5}
  deploymentPolicyOptions: {resetBatchStateOnCompletion: false}
  priority: 50
  sequencing: all
  serial: true
  podNonInterruptLabels:
    matchLabels: {example.com/workload: batch}
  drainConfig:
    disableEviction: true
    deleteEmptyDirData: false
    force: false
    ignoreDaemonSets: false
    timeout: 20m
    gracePeriod: 45s
  additionalTolerations:
    - {key: example.com/storage, operator: Exists, effect: NoSchedule}
    - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
  runtimeRequired: true
  autoTaintNewNodes: true
  runtimeRequiredCordonAfter: true
  packages:
    kernel-args:
      version: 2.0.1
      image: registry.example/pkgs/kernel-args
      containerSHA: sha256:1111111111111111111111111111111111111111111111111111111111111111
      agentImageOverride: registry.example/agent:7.0.0
      interrupt: {type: reboot}
      configMap:
        disks.conf: "scheduler=none\n"
        net.properties: "somaxconn=4096\n"
      configInterrupts:
        disks.conf: {type: service, services: [multipathd, iscsid]}
        "*.properties": {type: restartAllServices}
      env:
        - {name: PROFILE, value: nvme}
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
      resources: {cpuRequest: 4000m, cpuLimit: 4, memoryRequest: 8192Mi, memoryLimit: 8Gi}
      gracefulShutdown: 5m
      stageTimeout: 1h30m
      uninstall: {enabled: true, apply: true}
    monitor:
      version: 0.3.0
      image: registry.example:5000/pkgs/monitor
      dependsOn: {kernel-args: 2.0.1}
