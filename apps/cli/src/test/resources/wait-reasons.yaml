# A CPU quota rejects containers without a request, so they get a default.
apiVersion: v1
kind: LimitRange
metadata: {name: cpu, namespace: nodewright}
spec: {limits: [{type: Container, defaultRequest: {cpu: 10m}}]}
---
apiVersion: v1
kind: Pod
metadata:
  name: stray
  namespace: nodewright
  labels:
    nodewright.nvidia.com/name: leftover
    nodewright.nvidia.com/package: old-1.0.0
    nodewright.nvidia.com/stage: apply
spec:
  nodeName: hollow-4
  tolerations: [{operator: Exists}]
  containers: [{name: step, image: example/old}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: cpu, namespace: nodewright}
spec: {hard: {requests.cpu: "100"}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: canary}
spec:
  default:
    budget: {count: 1}
    strategy: {fixed: {initialBatch: 1, batchThreshold: 100, failureThreshold: 1, safetyLimit: 100}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: read-metrics}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:monitoring"}
subjects: [{kind: ServiceAccount, name: default, namespace: nodewright}]
