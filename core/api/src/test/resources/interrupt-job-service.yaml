# The expected Job for a service restart.
apiVersion: batch/v1
kind: Job
metadata:
  name: gpu-tuning-interrupt-service-worker-7-39f0800c
  namespace: nodewright
  labels: &labels {nodewright.nvidia.com/name: gpu-tuning, nodewright.nvidia.com/package: dax-1.0.0, nodewright.nvidia.com/stage: interrupt,
    nodewright.nvidia.com/node: worker-7, nodewright.nvidia.com/generation: "4", velero.io/exclude-from-backup: "true", nodewright.nvidia.com/interrupt: "True"}
  annotations:
    nodewright.nvidia.com/resource-id: gpu-tuning-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4
    nodewright.nvidia.com/requested-template: '{"initContainers":["interrupt"],"packageImage":"example/dax:1.0.0","agentImage":"example/agent:7.0.0","envHash":"cbf29ce484222325","resourcesHash":"45cd730bdcd53a1d"}'
    nodewright.nvidia.com/package: '{"name":"dax","version":"1.0.0","skyhook":"gpu-tuning","stage":"interrupt","image":"example/dax"}'
    nodewright.nvidia.com/restart-allowance: "3"
    nodewright.nvidia.com/covers: '["dax|1.0.0","zeb|2.1.4"]'
  ownerReferences:
  - {apiVersion: nodewright.nvidia.com/v1alpha1, kind: NodeWright, name: gpu-tuning, uid: 4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31, controller: true, blockOwnerDeletion: true}
spec:
  parallelism: 1
  completions: 1
  backoffLimit: 2147483647
  activeDeadlineSeconds: 3600
  podReplacementPolicy: Failed
  template:
    metadata:
      labels: *labels
      annotations:
        nodewright.nvidia.com/package: '{"name":"dax","version":"1.0.0","skyhook":"gpu-tuning","stage":"interrupt","image":"example/dax"}'
    spec:
      nodeName: worker-7
      schedulerName: nodewright-unscheduled
      restartPolicy: OnFailure
      hostPID: true
      hostNetwork: true
      automountServiceAccountToken: false
      enableServiceLinks: false
      tolerations:
      - {key: node.kubernetes.io/unschedulable, operator: Exists}
      - {key: nodewright.nvidia.com, operator: Equal, value: runtime-required, effect: NoSchedule}
      - {key: skyhook.nvidia.com, operator: Equal, value: runtime-required, effect: NoSchedule}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}
      volumes:
      - {name: root-mount, hostPath: {path: /}}
      initContainers:
      - name: interrupt
        image: example/agent:7.0.0
        imagePullPolicy: IfNotPresent
        args:
        - interrupt
        - /root
        - /var/lib/skyhook/gpu-tuning/dax-1.0.0-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4
        - eyJ0eXBlIjoic2VydmljZV9yZXN0YXJ0Iiwic2VydmljZXMiOlsiY29udGFpbmVyZCIsImNyb24iXX0=
        env:
        - {name: SKYHOOK_LOG_DIR, value: /var/log/skyhook/gpu-tuning}
        - {name: SKYHOOK_ROOT_DIR, value: /var/lib/skyhook/gpu-tuning}
        - {name: COPY_RESOLV, value: "false"}
        - {name: SKYHOOK_RESOURCE_ID, value: gpu-tuning-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4_dax_1.0.0}
        - {name: SKYHOOK_NODE_ORDER, value: "0"}
        securityContext: {privileged: true, runAsUser: 0, runAsGroup: 0, runAsNonRoot: false}
        resources: {requests: {cpu: 500m, memory: 256Mi}, limits: {cpu: 500m, memory: 256Mi}}
        volumeMounts:
        - {name: root-mount, mountPath: /root, mountPropagation: HostToContainer}
      containers:
      - name: done
        image: example/dax:1.0.0
        imagePullPolicy: IfNotPresent
        command: [/bin/sh, -c, exit 0]
        resources: {requests: {cpu: 100m, memory: 20Mi}, limits: {cpu: 100m, memory: 20Mi}}
