# Flux health check for NodeWrights, for Flux 2.5 or later. Add it to the Kustomization that applies them.
# Unlike Flux's default, it counts a routine reboot that waits for its maintenance window as healthy.
spec:
  healthCheckExprs:
    - apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      failed: >-
        status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True' && c.observedGeneration == metadata.generation)
      current: >-
        status.conditions.exists(c, c.type == 'Ready' && c.observedGeneration == metadata.generation &&
        (c.status == 'True' || c.reason == 'AwaitingMaintenanceWindow'))
