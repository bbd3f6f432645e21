# The finalizers stand in for the operator, and the toleration for the kubelets.
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: host-basics, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 10
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]
  packages:
    sysctl: {version: 2.0.0, image: example/sysctl, interrupt: {type: reboot}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: kernel-upgrade, finalizers: [nodewright.nvidia.com/nodewright]}
spec:
  priority: 20
  interruptionBudget: {count: 180}
  additionalTolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]
  packages:
    kernel: {version: 6.8.12, image: example/kernel, interrupt: {type: reboot}}
