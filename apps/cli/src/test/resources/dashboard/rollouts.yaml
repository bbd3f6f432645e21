apiVersion: nodewright.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: careful}
spec:
  default: {budget: {count: 1}, strategy: {fixed: {initialBatch: 1}}}
  compartments:
    - {name: canary, selector: {matchLabels: {pool: canary}}, budget: {count: 3}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: kernel-tune}
spec:
  priority: 10
  deploymentPolicy: careful
  nodeSelectors: {matchExpressions: [{key: pool, operator: In, values: [canary, web]}]}
  packages:
    sysctl: {version: 2.0.0, image: example/sysctl, interrupt: {type: service, services: [tuned]}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: gpu-driver}
spec:
  priority: 20
  nodeSelectors: {matchLabels: {pool: gpu}}
  packages:
    driver:
      version: 1.0.0
      image: example/driver
      env: [{name: LICENSE_KEY, value: s3cret-key}]
      configMap: {options: password=s3cret}
