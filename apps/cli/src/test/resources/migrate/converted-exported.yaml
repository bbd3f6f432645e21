apiVersion: v1
items:
- apiVersion: nodewright.nvidia.com/v1alpha1
  kind: NodeWright
  metadata:
    finalizers:
    - example.com/backup
    name: tuning
  spec:
    packages:
      sysctl:
        image: example/sysctl
        version: 1.2.3
# A comment after a removed field.
- apiVersion: v1
  kind: Namespace
  metadata:
    name: other
  status:
    phase: Active
kind: List
