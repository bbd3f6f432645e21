# The expected Job for the apply stage.
apiVersion: batch/v1
kind: Job
metadata:
  name: gpu-tuning-tuning-1-2-3-apply-worker-7-32372943
  namespace: nodewright
  labels: &labels {nodewright.nvidia.com/name: gpu-tuning, nodewright.nvidia.com/package: tuning-1.2.3, nodewright.nvidia.com/stage: apply,
    nodewright.nvidia.com/node: worker-7, nodewright.nvidia.com/generation: "4", velero.io/exclude-from-backup: "true"}
  annotations:
    nodewright.nvidia.com/resource-id: gpu-tuning-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4
    nodewright.nvidia.com/requested-template: '{"initContainers":["tuning-init","tuning-apply","tuning-applycheck"],"packageImage":"example/tuning:1.2.3","agentImage":"example/agent:7.0.0","envHash":"55843c3e04e816b0","resourcesHash":"6368b65bd6eb32ef"}'
    nodewright.nvidia.com/package: '{"name":"tuning","version":"1.2.3","skyhook":"gpu-tuning","stage":"apply","image":"example/tuning"}'
  ownerReferences:
  - {apiVersion: nodewright.nvidia.com/v1alpha1, kind: NodeWright, name: gpu-tuning, uid: 4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31, controller: true, blockOwnerDeletion: true}
spec:
  parallelism: 1
  completions: 1
  backoffLimit: 3
  podReplacementPolicy: Failed
  podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}]}
  template:
    metadata:
      labels: *labels
      annotations:
        nodewright.nvidia.com/package: '{"name":"tuning","version":"1.2.3","skyhook":"gpu-tuning","stage":"apply","image":"example/tuning"}'
    spec:
      nodeName: worker-7
      schedulerName: nodewright-unscheduled
      restartPolicy: Never
      activeDeadlineSeconds: 1800
      terminationGracePeriodSeconds: 300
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
      - {key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}
      volumes:
      - {name: root-mount, hostPath: {path: /}}
      - {name: metadata-worker-7-589d18dd, configMap: {name: gpu-tuning-worker-7-metadata-056af711}}
      - {name: tuning, configMap: {name: gpu-tuning-tuning-1.2.3}}
      initContainers:
      - name: tuning-init
        image: example/tuning:1.2.3
        imagePullPolicy: Always
        command: [/bin/sh]
        args: [-c, 'set -e; dst="/root${SKYHOOK_DIR:?}"; mkdir -p "$dst"; cp -R /skyhook-package/* "$dst"']
        env:
        - {name: SKYHOOK_DIR, value: /var/lib/skyhook/gpu-tuning/tuning-1.2.3-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4}
        securityContext: &priv {privileged: true, runAsUser: 0, runAsGroup: 0, runAsNonRoot: false}
        resources: &res {requests: {cpu: 100m, memory: 128Mi}, limits: {cpu: 500m, memory: 512Mi}}
        volumeMounts: &mounts
        - {name: root-mount, mountPath: /root, mountPropagation: HostToContainer}
        - {name: metadata-worker-7-589d18dd, mountPath: /skyhook-package/node-metadata}
        - {name: tuning, mountPath: /skyhook-package/configmaps/network.properties, subPath: network.properties}
        - {name: tuning, mountPath: /skyhook-package/configmaps/tuning.conf, subPath: tuning.conf}
      - name: tuning-apply
        image: example/agent:7.0.0
        imagePullPolicy: Always
        args: [apply, /root, /var/lib/skyhook/gpu-tuning/tuning-1.2.3-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4]
        env: &env
        - {name: TUNING_PROFILE, value: throughput}
        - {name: SKYHOOK_LOG_DIR, value: /var/log/skyhook/gpu-tuning}
        - {name: SKYHOOK_ROOT_DIR, value: /var/lib/skyhook/gpu-tuning}
        - {name: COPY_RESOLV, value: "false"}
        - {name: SKYHOOK_RESOURCE_ID, value: gpu-tuning-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4_tuning_1.2.3}
        - {name: SKYHOOK_NODE_ORDER, value: "0"}
        securityContext: *priv
        resources: *res
        volumeMounts: *mounts
      - name: tuning-applycheck
        image: example/agent:7.0.0
        imagePullPolicy: Always
        args: [apply-check, /root, /var/lib/skyhook/gpu-tuning/tuning-1.2.3-4f6c2e0a-9d1b-4c55-8f55-2f1f0d6a7b31-4]
        env: *env
        securityContext: *priv
        resources: *res
        volumeMounts: *mounts
      containers:
      - name: done
        image: example/tuning:1.2.3
        imagePullPolicy: IfNotPresent
        command: [/bin/sh, -c, exit 0]
        resources: {requests: {cpu: 100m, memory: 20Mi}, limits: {cpu: 100m, memory: 20Mi}}
