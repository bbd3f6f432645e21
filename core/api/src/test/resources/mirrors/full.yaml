kind: Skyhook
metadata: {name: tuning, generation: 1}
spec:
  nodeSelectors:
    matchLabels: {pool: gpu, spare: ""}
    matchExpressions: [{key: zone, operator: In, values: [b, a]}, {key: old, operator: DoesNotExist}]
  podNonInterruptLabels: {matchLabels: {workload: training}}
  interruptionBudget: {percent: 10}
  deploymentPolicyOptions: {resetBatchStateOnCompletion: false}
  additionalTolerations: [{key: a, operator: Exists}, {key: b, value: c, effect: NoExecute, tolerationSeconds: 5}]
  drainConfig: {force: false, timeout: 10m, gracePeriod: 30s, volumeDetachTimeout: 1m}
  priority: 7
  sequencing: all
  serial: true
  runtimeRequired: true
  rollout: {onFailure: Stop, pauseAt: [1, 25%], preflight: true, groupBy: rack, revisionHistoryLimit: 3}
  packages:
    base: {version: 1.0.0, image: "example/base:1.0.0"}
    app:
      version: 2.0.0
      image: example/app
      containerSHA: sha256:ab
      agentImageOverride: example/agent:1
      interrupt: {type: service, services: [a, b], when: Required}
      dependsOn: {base: 1.0.0}
      configMap: {a.conf: "a < b", empty: ""}
      configInterrupts: {"*.conf": {type: reboot, when: Required}}
      env:
        - {name: A, value: b}
        - {name: S, valueFrom: {secretKeyRef: {name: s, key: k}}}
        - {name: F, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: R, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
      resources: {cpuRequest: 100m, cpuLimit: 1, memoryRequest: 64Mi, memoryLimit: 1Gi}
      gracefulShutdown: 30s
      stageTimeout: 90m
      recheck: {every: 24h, onDrift: Repair}
      uninstall: {enabled: true}
