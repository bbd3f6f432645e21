{{- $v := include "nodewright.values" . | fromYaml -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "nodewright.fullname" . }}-controller-manager
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "rbac") | nindent 4 }}
  {{- with $v.controllerManager.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- if $v.packagePods.serviceAccount.create }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "nodewright.packageServiceAccount" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "package-pods") | nindent 4 }}
automountServiceAccountToken: false
{{- end }}
