# What a Skyhook operator leaves behind: finished, unfinished, stopped and paused rollouts, and an invalid object.
apiVersion: skyhook.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: careful}
spec: {default: {budget: {count: 1}}}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: tuning, finalizers: [skyhook.nvidia.com/skyhook, example.com/backup]}
spec:
  deploymentPolicy: careful
  runtimeRequired: true
  autoTaintNewNodes: true
  nodeSelectors: {matchLabels: {skyhook.nvidia.com/pool: gpu}}
  packages:
    grub:
      version: 1.2.3
      image: example/grub:1.2.3
      interrupt: {type: reboot}
      configMap: {grub.conf: quiet}
      resources: {cpuRequest: 1, cpuLimit: 1, memoryRequest: 1Gi, memoryLimit: 1Gi}
status: {status: complete}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: rolling, finalizers: [skyhook.nvidia.com/skyhook]}
spec:
  nodeSelectors: {matchLabels: {pool: rolling}}
  additionalTolerations: [{operator: Exists}]
  packages: {motd: {name: motd, version: 1.0.0, image: example/motd}}
status: {status: in_progress}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: broken}
spec:
  priority: 3000000000
  nodeSelectors: {matchLabels: {pool: none}}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: DeploymentPolicy
metadata: {name: strict}
spec: {default: {budget: {count: 1}, strategy: {fixed: {failureThreshold: 1}}}}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: halted, finalizers: [skyhook.nvidia.com/skyhook]}
spec:
  priority: 300
  deploymentPolicy: strict
  nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-3}}
  packages:
    boot: {version: 1.2.3, image: example/boot, configMap: {grub.conf: quiet}, configInterrupts: {grub.conf: {type: reboot}}}
status:
  status: erroring
  configUpdates: {boot: [grub.conf]}
  compartmentStatuses: {__default__: {batchState: {shouldStop: true, consecutiveFailures: 1}}}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: suspended, annotations: {skyhook.nvidia.com/pause: "true"}}
spec:
  priority: 400
  nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-3}}
  packages:
    boot: {version: 1.2.3, image: example/boot, configMap: {grub.conf: quiet}, configInterrupts: {grub.conf: {type: reboot}}}
status: {status: paused, configUpdates: {boot: [grub.conf]}}
---
# First in order on the node where the pod of `rolling` runs.
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: neighbor}
spec:
  priority: 100
  nodeSelectors: {matchLabels: {rack: shared}}
  additionalTolerations: [{operator: Exists}]
  packages: {motd: {version: 1.0.0, image: example/motd}}
---
# This node has no kubelet, so its pod never finishes.
apiVersion: v1
kind: Node
metadata: {name: occupied, labels: {pool: rolling, rack: shared}}
---
apiVersion: v1
kind: Pod
metadata: {name: rolling-motd, namespace: nodewright, labels: {skyhook.nvidia.com/name: rolling}}
spec: {nodeName: occupied, containers: [{name: step, image: example/motd}]}
---
apiVersion: v1
kind: Pod
metadata: {name: tuning-grub, namespace: nodewright, labels: {skyhook.nvidia.com/name: tuning}}
spec: {nodeSelector: {pool: none}, containers: [{name: step, image: example/grub}]}
---
# Stops adoption halfway.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: freeze}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [nodes], resourceNames: [hollow-1]}
  validations:
    - {expression: "!request.userInfo.username.contains(':nodewright:')", message: the node is frozen}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: freeze}
spec: {policyName: freeze, validationActions: [Deny]}
---
apiVersion: skyhook.nvidia.com/v1alpha1
kind: Skyhook
metadata: {name: idle}
spec:
  interruptionBudget: {count: 0}
  nodeSelectors: {matchLabels: {pool: none}}
status: {status: complete}
