# No node starts `announce` until every node has completed `prepare`.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: prepare
spec:
  priority: 10
  sequencing: all
  nodeSelectors:
    matchLabels: {pool: demo}
  interruptionBudget: {count: 2}
  packages:
    overlay:
      version: 1.0.0
      image: nodewright.local/kernel-modules
      configMap:
        modules: |
          overlay
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: announce
spec:
  priority: 20
  nodeSelectors:
    matchLabels: {pool: demo}
  packages:
    notice:
      version: 1.0.0
      image: nodewright.local/motd
      configMap:
        message: Every node in this pool has been prepared.
