{{/* The operator's settings, as a list of environment variables. */}}
{{- define "nodewright.settings" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $m := $v.controllerManager.manager -}}
- name: NAMESPACE
  value: {{ .Release.Namespace | quote }}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: AGENT_IMAGE
  value: {{ include "nodewright.image" (dict "image" $m.agent "tag" (ternary .Chart.AppVersion "" (empty $m.agent.digest)) "key" "controllerManager.manager.agent") | quote }}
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
- name: JOB_SUCCEEDED_LIMIT
  value: {{ $m.env.jobSucceededLimit | quote }}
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
{{- with include "nodewright.packageServiceAccount" . }}
- name: PACKAGE_SERVICE_ACCOUNT
  value: {{ . | quote }}
{{- end }}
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
{{- with $m.env.alertmanagerUrl }}
- name: ALERTMANAGER_URL
  value: {{ . | quote }}
{{- end }}
{{- with $m.env.alertmanagerHeaders }}
- name: ALERTMANAGER_HEADERS
  value: |-
    {{- range $name, $value := . }}
    {{ $name }}: {{ $value }}
    {{- end }}
{{- end }}
{{- with $v.notifications }}
{{- $receivers := dict }}
{{- range . }}
{{- if hasKey $receivers .secret }}
{{- fail (printf "notifications: the Secret %s appears twice; give each receiver its own Secret" .secret) }}
{{- end }}
{{- $_ := set $receivers .secret (printf "%s=%s" .secret .format) }}
{{- end }}
- name: NOTIFICATIONS
  value: {{ values $receivers | sortAlpha | join "," | quote }}
{{- end }}
{{- with $v.clusterName }}
- name: NOTIFICATIONS_CLUSTER_NAME
  value: {{ . | quote }}
{{- end }}
- name: RUNTIME_REQUIRED_TAINT
  value: {{ $m.env.runtimeRequiredTaint | quote }}
- name: PAUSE_IMAGE
  value: {{ $m.env.pauseImage | quote }}
- name: KUBERNETES_CLUSTER_DOMAIN
  value: {{ $v.kubernetesClusterDomain | quote }}
- name: IMAGE_PULL_SECRET
  value: {{ include "nodewright.pullSecretNames" . | quote }}
- name: ENABLE_WEBHOOKS
  value: {{ $v.webhook.enable | quote }}
- name: WEBHOOK_CERTIFICATES
  value: {{ ternary "external" "operator" $v.webhook.certManager.enabled }}
- name: WEBHOOK_SECRET_NAME
  value: {{ $v.webhook.secretName | quote }}
- name: WEBHOOK_SERVICE_NAME
  value: {{ include "nodewright.webhookService" . | quote }}
{{- end -}}

{{/* The settings and extraEnv. Server-side apply rejects a name that occurs twice. */}}
{{- define "nodewright.env" -}}
{{- $settings := include "nodewright.settings" . -}}
{{- $extra := (include "nodewright.values" . | fromYaml).controllerManager.manager.extraEnv -}}
{{- $taken := dict -}}
{{- range fromYamlArray $settings -}}
{{- $_ := set $taken .name true -}}
{{- end -}}
{{- range $extra -}}
{{- if hasKey $taken .name -}}
{{- fail (printf "controllerManager.manager.extraEnv: %s is already set; remove it, and use its chart value if it has one" .name) -}}
{{- end -}}
{{- $_ := set $taken .name true -}}
{{- end -}}
{{ $settings }}
{{- with $extra }}
{{ toYaml . }}
{{- end -}}
{{- end -}}
