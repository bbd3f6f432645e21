{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $address := toString $v.controllerManager.manager.env.metricsPort -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "nodewright.serviceName" (list . "controller-manager-metrics-service") }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    control-plane: controller-manager
    {{- include "nodewright.labels" (dict "context" . "component" "metrics") | nindent 4 }}
  {{- with $v.metricsService.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $v.metricsService.type }}
  selector:
    {{- include "nodewright.selectorLabels" . | nindent 4 }}
  ports:
    {{- range $v.metricsService.ports }}
    - name: {{ .name | quote }}
      port: {{ .port }}
      protocol: {{ default "TCP" .protocol }}
      targetPort: {{ if .targetPort }}{{ .targetPort }}{{ else if eq $address "0" }}{{ .port }}{{ else }}{{ include "nodewright.port" (dict "address" $address "key" "metricsPort") }}{{ end }}
      {{- with .nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- end }}
{{- if $v.webhook.enable }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "nodewright.webhookService" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    control-plane: controller-manager
    {{- include "nodewright.labels" (dict "context" . "component" "webhook") | nindent 4 }}
spec:
  type: {{ $v.webhookService.type }}
  selector:
    {{- include "nodewright.selectorLabels" . | nindent 4 }}
  ports:
    {{- toYaml $v.webhookService.ports | nindent 4 }}
{{- end }}
