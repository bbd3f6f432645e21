# Values of the NodeWright chart. values.schema.json rejects unknown keys.

# Replaces the chart name in object names and labels.
nameOverride: ""
# Replaces the whole prefix of object names.
fullnameOverride: ""

controllerManager:
  # Number of operator pods. More than one requires leader election.
  replicas: 2
  podDisruptionBudget:
    # Must be less than replicas. 0 disables the PodDisruptionBudget.
    minAvailable: 1
  # PriorityClass of operator and hook pods.
  priorityClassName: ""
  # Extra labels of operator pods.
  podLabels: {}
  # Extra annotations of operator pods.
  podAnnotations: {}
  # Security context of operator and hook pods. Set runAsUser, runAsGroup and fsGroup to null if the platform assigns IDs.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault
  # Tolerations of operator and hook pods. The runtime-required taint is not tolerated by default.
  tolerations: []
  # Node selector of operator and hook pods. Cannot be combined with nodeAffinity.
  selectors: {}
  nodeAffinity:
    # Node requirements in addition to Linux on amd64 or arm64.
    matchExpressions: []
  serviceAccount:
    # Annotations of the operator's ServiceAccount.
    annotations: {}
  manager:
    # Security context of the operator container.
    containerSecurityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    image:
      # Operator image in your registry. The default is a placeholder that cannot be pulled.
      repository: registry.invalid/nodewright/operator
      # Operator image tag. Defaults to the chart's appVersion.
      tag: ""
      # Operator image digest (sha256:...).
      digest: ""
      # Pull policy of the operator image.
      pullPolicy: Always
    agent:
      # Agent image in your registry. The default is a placeholder that cannot be pulled.
      repository: registry.invalid/nodewright/agent
      # Agent image tag. Without a digest, defaults to the chart's appVersion.
      tag: ""
      # Agent image digest (sha256:...).
      digest: ""
    # Operator requests and limits. Replaces those computed from estimatedNodeCount and estimatedPackageCount.
    resources: {}
    # Extra environment variables of the operator, such as JAVA_TOOL_OPTIONS, in the form of a container's env.
    extraEnv: []
    env:
      # Host directory that packages are copied to and run from. Must not be mounted noexec.
      copyDirRoot: /var/lib/skyhook
      # Host directory for agent logs.
      agentLogRoot: /var/log/skyhook
      # Elect a leader among the replicas.
      leaderElection: "true"
      # One of debug, info, warn and error.
      logLevel: info
      # Address of the HTTPS metrics endpoint. "0" disables it.
      metricsPort: ":8443"
      # Address of the liveness and readiness endpoints.
      probePort: ":8081"
      # Run a node's packages again after it reboots.
      reapplyOnReboot: "false"
      # How long Skyhook metadata is kept on nodes after migration.
      legacyCleanupDelay: 24h
      # How long a successful Job is kept.
      jobTtlSucceeded: 1h
      # How many successful Jobs are kept; the oldest go first. Empty sets no limit.
      jobSucceededLimit: ""
      # How long a failed Job is kept.
      jobTtlFailed: 24h
      # Timeout of one stage attempt, unless the package sets stageTimeout. "0" disables it.
      jobStageTimeout: 1h
      # Retries after a stage's first attempt.
      jobBackoffLimit: "3"
      # Also publish metrics under their deprecated skyhook_ names.
      publishLegacyMetrics: "true"
      # Memory request and limit of interrupt containers.
      interruptMemory: 256Mi
      # PriorityClass of package and interrupt pods. With system-node-critical, the kubelet evicts other pods from a full node to run them.
      packagePriorityClassName: ""
      # Pull policy of the package and agent images in stage pods.
      packagePullPolicy: Always
      # How long the reconcile loop may stall before the replica gives up leadership and fails its liveness probe. At least 5s.
      reconcileStallTimeout: 2m
      # Base URL of the Prometheus server that MaintenancePolicy health checks query.
      prometheusUrl: ""
      # Secret in the operator's namespace with any of these Prometheus credentials: token, or username and password; ca.crt; tls.crt and tls.key.
      prometheusSecret: ""
      # Extra headers of health check queries, such as X-Scope-OrgID for a Mimir tenant.
      prometheusHeaders: {}
      # Timeout of a health check query. At least 1s.
      prometheusTimeout: 5s
      # Base URL of the Alertmanager in which MaintenancePolicies create silences.
      alertmanagerUrl: ""
      # Secret in the operator's namespace with Alertmanager credentials, under the same keys as prometheusSecret.
      alertmanagerSecret: ""
      # Extra headers of requests to Alertmanager, such as X-Scope-OrgID for a Mimir tenant.
      alertmanagerHeaders: {}
      # Taint removed once a node's runtime-required packages are complete, as [prefix/]key[=value]:Effect.
      runtimeRequiredTaint: nodewright.nvidia.com=runtime-required:NoSchedule
      # Ignored. Accepted for compatibility with older values files.
      pauseImage: registry.k8s.io/pause:3.10
      # Ignored. Accepted for compatibility with NVIDIA's chart.
      pprofPort: ""
      # Ignored. Accepted for compatibility with NVIDIA's chart.
      memoryLimitFraction: ""

# DNS domain of the cluster, used in the webhook certificate.
kubernetesClusterDomain: cluster.local
# Pull Secret in the release namespace, used for operator, hook, agent and package images.
imagePullSecret: ""
# Further pull Secrets, as names or as objects with a name.
imagePullSecrets: []
# Run the operator on the host network.
useHostNetwork: false
# Expected number of nodes, used to size the operator.
estimatedNodeCount: 1
# Expected number of packages, used to size the operator.
estimatedPackageCount: 1

# Default resources for containers in the release namespace. Your keys are merged over the defaults below; {} disables the LimitRange.
# The defaults are commented out because Helm would otherwise merge them into {}.
# limitRange:
#   default:
#     cpu: 500m
#     memory: 512Mi
#   defaultRequest:
#     cpu: 250m
#     memory: 256Mi

webhook:
  # Serve the admission webhooks. Disable only for development.
  enable: true
  # Secret that holds the serving certificate.
  secretName: webhook-cert
  # Name of the webhook Service. Defaults to <fullname>-webhook-service.
  serviceName: ""
  # Third-party image for the upgrade and uninstall hooks. Needs kubectl and a POSIX shell, and must include a registry host.
  removalImage: docker.io/alpine/kubectl
  # Hook image tag.
  removalTag: 1.36.2
  # Hook image digest (sha256:...).
  removalDigest: ""
  certManager:
    # Let cert-manager, instead of the operator, issue the certificate and inject the CA bundle.
    enabled: false
    issuerRef:
      # Issuer to use. If empty, the chart creates a self-signed one.
      name: ""
      # Issuer or ClusterIssuer.
      kind: Issuer

webhookService:
  # Type of the webhook Service.
  type: ClusterIP
  # Ports of the webhook Service. The API server calls the first.
  ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 9443

metricsService:
  # Annotations of the metrics Service.
  annotations: {}
  # Type of the metrics Service.
  type: ClusterIP
  # Ports of the metrics Service. An empty targetPort follows controllerManager.manager.env.metricsPort.
  ports:
    - name: metrics
      port: 8443
      protocol: TCP
      targetPort: ""

metrics:
  # Allow the scraper's ServiceAccount to read /metrics.
  addServiceAccountBinding: false
  # Name of the scraper's ServiceAccount.
  serviceAccountName: prometheus
  # Namespace of the scraper's ServiceAccount.
  serviceAccountNamespace: monitoring
  serviceMonitor:
    # Create a ServiceMonitor for the Prometheus Operator.
    enabled: false
    # Scrape interval.
    interval: 30s
    # Extra labels of the ServiceMonitor.
    labels: {}
  prometheusRule:
    # Create a PrometheusRule with the alerts.
    enabled: false
    # Extra labels of the PrometheusRule.
    labels: {}
  dashboard:
    # Create a ConfigMap with the Grafana dashboard.
    enabled: false
    # Labels by which Grafana's sidecar finds the ConfigMap.
    labels:
      grafana_dashboard: "1"

# Receivers of rollout notifications. Each has secret, the name of a Secret in the operator's namespace with the key url, and format, cloudevents or slack.
notifications: []
# Name of this cluster in notifications.
clusterName: ""

# Reject a NodeWright that has an interrupt, but neither an interruptionBudget nor a deploymentPolicy. A stored one is checked when its spec changes.
requireBudget: false

rbac:
  # Create a ClusterRole that can read NodeWrights, Skyhooks, DeploymentPolicies and MaintenancePolicies.
  createSkyhookViewerRole: false
  # Create a ClusterRole that can edit NodeWrights, Skyhooks and DeploymentPolicies.
  createSkyhookEditorRole: false

cleanup:
  # Before an uninstall, delete all NodeWrights, DeploymentPolicies and MaintenancePolicies and wait until they are gone.
  enabled: true
  # Timeout of the clean-up hook. Allow time for the packages' uninstall stages.
  jobTimeoutSeconds: 120

selectorMigration:
  # Before an upgrade, delete the operator's Deployment if its immutable selector differs from this chart's.
  enabled: true
  # Timeout of the selector migration hook.
  jobTimeoutSeconds: 120

legacy:
  # Serve the deprecated skyhook.nvidia.com API, migrate its objects and node state, and recognize its runtime-required taint.
  enabled: true
  # Fail an upgrade with legacy.enabled=false while Skyhooks or their DeploymentPolicies exist.
  blockUpgradeIfPresent: true

packagePods:
  # Reject restored copies of package Jobs and pods, with a ValidatingAdmissionPolicy.
  rejectCopies: true
  serviceAccount:
    # Create a ServiceAccount for package pods, without permissions or a token.
    create: false
    # The ServiceAccount of package pods. Empty means the created one, or else the namespace's default.
    name: ""

packagePolicy:
  # Restrict package images, and who may change them, with a ValidatingAdmissionPolicy. See docs/operations/package-policy.md.
  enabled: false
  # What a violation causes: Deny, Warn or Audit.
  mode: Deny
  # Packages that nobody may add or update.
  deny: []
  # Named rules. With at least one, only the changes that a rule permits are accepted.
  allow: {}
