# The finalizers stand in for the operator, and the toleration for the kubelets.
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: host-basics, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 10
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key: example.com/repair, operator: Exists}]
  packages:
    sysctl: {version: 2.0.0, image: example/sysctl, recheck: {every: 24h}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: time-sync, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 15
  nodeSelectors: {matchLabels: {pool: cpu}}
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key: example.com/repair, operator: Exists}]
  packages:
    chrony: {version: 1.2.0, image: example/chrony}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: kernel-upgrade, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 20
  nodeSelectors: {matchLabels: {pool: gpu}}
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key: example.com/repair, operator: Exists}]
  packages:
    kernel: {version: 6.8.12, image: example/kernel, interrupt: {type: reboot}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: runtime-upgrade, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 30
  nodeSelectors: {matchLabels: {pool: cpu}}
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]
  packages:
    containerd: {version: 2.1.4, image: example/containerd}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: MaintenancePolicy
metadata: {name: gpu}
spec:
  nodeSelector: {matchLabels: {pool: gpu}}
  maxUnavailable: 5%
  windows: [{schedule: "0 OPENING_HOUR * * *", duration: 10h, timeZone: UTC}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: trainer, namespace: default}
