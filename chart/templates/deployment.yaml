{{- include "nodewright.check" . -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $m := $v.controllerManager.manager -}}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $metricsOff := eq (toString $m.env.metricsPort) "0" -}}
{{- $probes := include "nodewright.port" (dict "address" $m.env.probePort "key" "probePort") | int -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $fullname }}-controller-manager
  namespace: {{ .Release.Namespace | quote }}
  labels:
    control-plane: controller-manager
    {{- include "nodewright.labels" (dict "context" . "component" "manager") | nindent 4 }}
spec:
  replicas: {{ $v.controllerManager.replicas }}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      # Surge, except on the host network, where no node may have the ports free.
      maxUnavailable: {{ ternary 1 0 $v.useHostNetwork }}
      maxSurge: {{ ternary 0 1 $v.useHostNetwork }}
  selector:
    matchLabels:
      {{- include "nodewright.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        {{- include "nodewright.selectorLabels" . | nindent 8 }}
        app: {{ $fullname | quote }}
    spec:
      serviceAccountName: {{ $fullname }}-controller-manager
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 10
      {{- if $v.useHostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      {{- with $v.imagePullSecret }}
      imagePullSecrets:
        - name: {{ . | quote }}
      {{- end }}
      securityContext:
        {{- include "nodewright.podSecurityContext" . | nindent 8 }}
      {{- include "nodewright.placement" . | nindent 6 }}
      affinity:
        nodeAffinity:
          {{- include "nodewright.nodeAffinity" . | nindent 10 }}
        podAntiAffinity:
          {{- if $v.useHostNetwork }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: {{ $fullname | quote }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: {{ $fullname | quote }}
          {{- end }}
      containers:
        - name: manager
          image: {{ include "nodewright.image" (dict "image" $m.image "tag" .Chart.AppVersion "key" "controllerManager.manager.image") | quote }}
          imagePullPolicy: {{ $m.image.pullPolicy }}
          env:
            - name: NAMESPACE
              value: {{ .Release.Namespace | quote }}
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: AGENT_IMAGE
              value: {{ include "nodewright.image" (dict "image" $m.agent "tag" "" "key" "controllerManager.manager.agent") | quote }}
            - name: COPY_DIR_ROOT
              value: {{ $m.env.copyDirRoot | quote }}
            - name: AGENT_LOG_ROOT
              value: {{ $m.env.agentLogRoot | quote }}
            - name: LEADER_ELECTION
              value: {{ $m.env.leaderElection | quote }}
            - name: LOG_LEVEL
              value: {{ $m.env.logLevel | quote }}
            - name: METRICS_PORT
              value: {{ $m.env.metricsPort | quote }}
            - name: PROBE_PORT
              value: {{ $m.env.probePort | quote }}
            - name: REAPPLY_ON_REBOOT
              value: {{ $m.env.reapplyOnReboot | quote }}
            - name: LEGACY_ENABLED
              value: {{ $v.legacy.enabled | quote }}
            - name: LEGACY_CLEANUP_DELAY
              value: {{ $m.env.legacyCleanupDelay | quote }}
            - name: JOB_TTL_SUCCEEDED
              value: {{ $m.env.jobTtlSucceeded | quote }}
            - name: JOB_TTL_FAILED
              value: {{ $m.env.jobTtlFailed | quote }}
            - name: JOB_STAGE_TIMEOUT
              value: {{ $m.env.jobStageTimeout | quote }}
            - name: JOB_BACKOFF_LIMIT
              value: {{ $m.env.jobBackoffLimit | quote }}
            - name: PUBLISH_LEGACY_METRICS
              value: {{ $m.env.publishLegacyMetrics | quote }}
            - name: INTERRUPT_MEMORY
              value: {{ $m.env.interruptMemory | quote }}
            - name: PACKAGE_PRIORITY_CLASS_NAME
              value: {{ $m.env.packagePriorityClassName | quote }}
            - name: PACKAGE_PULL_POLICY
              value: {{ $m.env.packagePullPolicy | quote }}
            - name: RECONCILE_STALL_TIMEOUT
              value: {{ $m.env.reconcileStallTimeout | quote }}
            - name: PROMETHEUS_URL
              value: {{ $m.env.prometheusUrl | quote }}
            - name: PROMETHEUS_TIMEOUT
              value: {{ $m.env.prometheusTimeout | quote }}
            {{- with $m.env.prometheusHeaders }}
            - name: PROMETHEUS_HEADERS
              value: |-
                {{- range $name, $value := . }}
                {{ $name }}: {{ $value }}
                {{- end }}
            {{- end }}
            - name: RUNTIME_REQUIRED_TAINT
              value: {{ $m.env.runtimeRequiredTaint | quote }}
            - name: PAUSE_IMAGE
              value: {{ $m.env.pauseImage | quote }}
            - name: KUBERNETES_CLUSTER_DOMAIN
              value: {{ $v.kubernetesClusterDomain | quote }}
            - name: IMAGE_PULL_SECRET
              value: {{ $v.imagePullSecret | quote }}
            - name: ENABLE_WEBHOOKS
              value: {{ $v.webhook.enable | quote }}
            - name: WEBHOOK_CERTIFICATES
              value: {{ ternary "external" "operator" $v.webhook.certManager.enabled }}
            - name: WEBHOOK_SECRET_NAME
              value: {{ $v.webhook.secretName | quote }}
            - name: WEBHOOK_SERVICE_NAME
              value: {{ include "nodewright.webhookService" . | quote }}
          ports:
            {{- if not $metricsOff }}
            - name: https
              containerPort: {{ include "nodewright.port" (dict "address" $m.env.metricsPort "key" "metricsPort") }}
              protocol: TCP
            {{- end }}
            {{- if $v.webhook.enable }}
            - name: webhook-server
              containerPort: 9443
              protocol: TCP
            {{- end }}
            - name: probes
              containerPort: {{ $probes }}
              protocol: TCP
          startupProbe:
            httpGet:
              path: /healthz
              port: {{ $probes }}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /healthz
              port: {{ $probes }}
            initialDelaySeconds: 15
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: {{ $probes }}
            initialDelaySeconds: 5
            periodSeconds: 20
            timeoutSeconds: 3
            failureThreshold: 2
          resources:
            {{- include "nodewright.resources" . | nindent 12 }}
          {{- with $m.containerSecurityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
            {{- if $m.env.prometheusSecret }}
            - name: prometheus
              mountPath: /var/run/secrets/prometheus
              readOnly: true
            {{- end }}
      volumes:
        {{- with $m.env.prometheusSecret }}
        - name: prometheus
          secret:
            secretName: {{ . | quote }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        - name: token
          projected:
            defaultMode: 0444
            sources:
              - serviceAccountToken:
                  path: token
                  expirationSeconds: 3607
              - configMap:
                  name: kube-root-ca.crt
                  items:
                    - key: ca.crt
                      path: ca.crt
              - downwardAPI:
                  items:
                    - path: namespace
                      fieldRef:
                        fieldPath: metadata.namespace
