apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: checkout, namespace: default}
spec:
  replicas: 1
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec:
      nodeName: hollow-3
      containers: [{name: server, image: nodewright.local/workload}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: checkout, namespace: default}
spec: {minAvailable: 1, selector: {matchLabels: {app: checkout}}}
