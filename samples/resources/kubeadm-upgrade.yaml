# Upgrades a kubeadm cluster. Keep the control plane first: only a NodeWright that exists holds back another.
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: kubeadm-control-plane
spec:
  priority: 900 # late, so that the barrier holds no other NodeWright
  sequencing: all
  nodeSelectors:
    matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  additionalTolerations:
    - {key: node-role.kubernetes.io/control-plane, operator: Exists}
  interruptionBudget: {count: 1}
  rollout:
    preflight: true
    onFailure: Stop # never Rollback: Kubernetes cannot be downgraded
  packages:
    kubeadm-upgrade:
      version: 1.0.0
      image: nodewright.local/kubeadm-upgrade
      interrupt: {type: noop, when: Required}
      configInterrupts:
        "*": {type: noop, when: Required}
      gracefulShutdown: 30m # a pause or an edit must not kill kubeadm
      configMap:
        role: control-plane
        version: v1.34.3
        url: https://dl.k8s.io/release
---
apiVersion: nodewright.nvidia.com/v1alpha1
kind: NodeWright
metadata:
  name: kubeadm-workers
spec:
  priority: 901
  nodeSelectors:
    matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}
  interruptionBudget: {count: 1}
  rollout:
    preflight: true
    onFailure: Stop # never Rollback: Kubernetes cannot be downgraded
  packages:
    kubeadm-upgrade:
      version: 1.0.0
      image: nodewright.local/kubeadm-upgrade
      interrupt: {type: noop, when: Required}
      configInterrupts:
        "*": {type: noop, when: Required}
      gracefulShutdown: 30m # a pause or an edit must not kill kubeadm
      configMap:
        role: worker
        version: v1.34.3
        url: https://dl.k8s.io/release
