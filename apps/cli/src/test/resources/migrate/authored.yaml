# GPU pool, Zürich 🚀
apiVersion: skyhook.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: careful}
spec:
  default:
    budget: {count: 1}
---
apiVersion: "skyhook.nvidia.com/v1alpha1"
kind:   'Skyhook'   # owned by the platform team
metadata:
  name: tuning
  annotations:
    skyhook.nvidia.com/pause: "true"
    skyhook.nvidia.com/disable: "false"
spec:
  deploymentPolicy: careful
  nodeSelectors:
    matchLabels:
      skyhook.nvidia.com/pool: gpu

  packages:
    sysctl: &base
      version: 1.2.3
      image: registry.example:5000/sysctl:1.2.3
    motd:
      <<: *base
      image: registry.example:5000/motd:1.2.3 # inherits the version
      configMap:
        example.yaml: |
          apiVersion: skyhook.nvidia.com/v1alpha1
          kind: Skyhook
---
apiVersion: example.com/v1
kind: Skyhook
metadata: {name: another-group, uid: kept}
