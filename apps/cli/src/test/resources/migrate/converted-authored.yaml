# GPU pool, Zürich 🚀
apiVersion: nodewright.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: careful}
spec:
  default:
    budget: {count: 1}
---
apiVersion: "nodewright.nvidia.com/v1alpha1"
kind:   'NodeWright'   # owned by the platform team
metadata:
  name: tuning
  annotations:
    nodewright.nvidia.com/pause: "true"
    nodewright.nvidia.com/disable: "false"
spec:
  deploymentPolicy: careful
  nodeSelectors:
    matchLabels:
      skyhook.nvidia.com/pool: gpu

  packages:
    sysctl: &base
      version: 1.2.3
      image: registry.example:5000/sysctl
    motd:
      <<: *base
      image: registry.example:5000/motd # inherits the version
      configMap:
        example.yaml: |
          apiVersion: skyhook.nvidia.com/v1alpha1
          kind: Skyhook
---
apiVersion: example.com/v1
kind: Skyhook
metadata: {name: another-group, uid: kept}
