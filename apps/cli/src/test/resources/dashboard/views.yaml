apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: kernel-tune}
spec:
  interruptionBudget: {count: 5}
  nodeSelectors: {matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [node-0]}]}
  packages:
    sysctl: {version: 1.0.0, image: example/sysctl, interrupt: {type: service, services: [tuned]}}
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata: {name: nic}
spec:
  nodeSelectors: {matchLabels: {kubernetes.io/hostname: node-0}}
  packages:
    firmware: {version: 1.0.0, image: example/firmware, configMap: {options: password=s3cret}}
---
# Everything that the dashboard reads, apart from revisions, MaintenancePolicies and logs.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: viewer}
rules:
  - apiGroups: ["", apps, batch, nodewright.nvidia.com]
    resources: [nodes, pods, configmaps, events, deployments, jobs, nodewrights, deploymentpolicies]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: viewer}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: viewer}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: viewer}]
