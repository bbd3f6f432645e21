apiVersion: v1
items:
- apiVersion: skyhook.nvidia.com/v1alpha1
  kind: Skyhook
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"skyhook.nvidia.com/v1alpha1","kind":"Skyhook"}
    creationTimestamp: "2026-01-05T10:00:00Z"
    finalizers:
    - skyhook.nvidia.com/skyhook
    - example.com/backup
    generation: 3
    name: tuning
    resourceVersion: "4711"
    uid: 4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31
  spec:
    packages:
      sysctl:
        image: example/sysctl
        name: sysctl
        version: 1.2.3
    pause: false
  status:
    conditions:
    - status: "True"
      type: Ready
# A comment after a removed field.
- apiVersion: v1
  kind: Namespace
  metadata:
    name: other
  status:
    phase: Active
kind: List
