# Drains and reboots one node at a time, after its training pods have finished.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: reboot-with-drain
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  interruptionBudget: {count: 1}
  podNonInterruptLabels:
    matchLabels: {workload: training}
  drainConfig:
    force: false # do not evict pods that no controller would re-create
    timeout: 30m
  packages:
    netfilter:
      version: 1.0.0
      image: nodewright.local/kernel-modules
      interrupt: {type: reboot}
      stageTimeout: 20m # must cover the whole reboot
      configMap:
        modules: |
          br_netfilter
