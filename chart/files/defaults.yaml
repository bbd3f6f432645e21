# A copy of values.yaml that supplies new keys to upgrades with --reuse-values. A test keeps the two equal.
nameOverride: ""
fullnameOverride: ""

controllerManager:
  replicas: 2
  podDisruptionBudget:
    minAvailable: 1
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  tolerations: []
  selectors: {}
  nodeAffinity:
    matchExpressions: []
  serviceAccount:
    annotations: {}
  manager:
    containerSecurityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    image:
      repository: registry.invalid/nodewright/operator
      tag: ""
      digest: ""
      pullPolicy: Always
    agent:
      repository: registry.invalid/nodewright/agent
      tag: ""
      digest: ""
    resources: {}
    extraEnv: []
    env:
      copyDirRoot: /var/lib/skyhook
      agentLogRoot: /var/log/skyhook
      leaderElection: "true"
      logLevel: info
      metricsPort: ":8443"
      probePort: ":8081"
      reapplyOnReboot: "false"
      legacyCleanupDelay: 24h
      jobTtlSucceeded: 1h
      jobSucceededLimit: ""
      jobTtlFailed: 24h
      jobStageTimeout: 1h
      jobBackoffLimit: "3"
      publishLegacyMetrics: "true"
      interruptMemory: 256Mi
      packagePriorityClassName: ""
      packagePullPolicy: Always
      reconcileStallTimeout: 2m
      prometheusUrl: ""
      prometheusSecret: ""
      prometheusHeaders: {}
      prometheusTimeout: 5s
      alertmanagerUrl: ""
      alertmanagerSecret: ""
      alertmanagerHeaders: {}
      runtimeRequiredTaint: nodewright.nvidia.com=runtime-required:NoSchedule
      pauseImage: registry.k8s.io/pause:3.10
      pprofPort: ""
      memoryLimitFraction: ""

kubernetesClusterDomain: cluster.local
imagePullSecret: ""
imagePullSecrets: []
useHostNetwork: false
estimatedNodeCount: 1
estimatedPackageCount: 1

webhook:
  enable: true
  secretName: webhook-cert
  serviceName: ""
  removalImage: docker.io/alpine/kubectl
  removalTag: 1.36.2
  removalDigest: ""
  certManager:
    enabled: false
    issuerRef:
      name: ""
      kind: Issuer

webhookService:
  type: ClusterIP
  ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 9443

metricsService:
  annotations: {}
  type: ClusterIP
  ports:
    - name: metrics
      port: 8443
      protocol: TCP
      targetPort: ""

metrics:
  addServiceAccountBinding: false
  serviceAccountName: prometheus
  serviceAccountNamespace: monitoring
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

notifications: []
clusterName: ""
requireBudget: false

rbac:
  createSkyhookViewerRole: false
  createSkyhookEditorRole: false

cleanup:
  enabled: true
  jobTimeoutSeconds: 120

selectorMigration:
  enabled: true
  jobTimeoutSeconds: 120

legacy:
  enabled: true
  blockUpgradeIfPresent: true

packagePods:
  rejectCopies: true
  serviceAccount:
    create: false
    name: ""
packagePolicy:
  enabled: false
  mode: Deny
  deny: []
  allow: {}
