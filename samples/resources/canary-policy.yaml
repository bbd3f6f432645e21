# Reboots one canary node, then doubles the batch size. The first failed batch stops the rollout.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata:
  name: canary
spec:
  default:
    budget: {percent: 100} # required, but the strategy alone sets the batch size
    strategy:
      exponential:
        initialBatch: 1
        growthFactor: 2
        batchThreshold: 100 # every node in a batch must succeed
        failureThreshold: 1 # stop after one failed batch
        safetyLimit: 100 # at any point in the rollout
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: canary-tuning
spec:
  nodeSelectors:
    matchLabels: {pool: demo}
  deploymentPolicy: canary
  packages:
    swap:
      version: 2.0.0
      image: nodewright.local/sysctl-lite
      interrupt: {type: reboot}
      stageTimeout: 20m
      configMap:
        sysctl.conf: |
          vm.swappiness = 10
