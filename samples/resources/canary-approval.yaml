# Changes one node and waits for approval, and again at half of the nodes.
# If a node fails, all changed nodes return to the last revision that completed.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: gpu-modules
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  interruptionBudget: {count: 1}
  rollout:
    pauseAt: [1, "50%"]
    onFailure: Rollback
  packages:
    modules:
      version: 1.0.0
      image: nodewright.local/kernel-modules
      uninstall: {enabled: true} # lets a rollback remove this version first
      configMap:
        modules: |
          br_netfilter
