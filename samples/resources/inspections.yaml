# Pulls the image before any drain, reboots only the nodes that lack the module,
# and restores the module list if someone edits it.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: network-modules
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  interruptionBudget: {count: 1}
  rollout: {preflight: true}
  packages:
    network:
      version: 1.0.0
      image: nodewright.local/kernel-modules
      interrupt: {type: reboot, when: Required}
      configInterrupts:
        modules: {type: reboot, when: Required}
      recheck: {every: 24h, onDrift: Repair}
      configMap:
        modules: |
          br_netfilter
