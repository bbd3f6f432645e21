{{- if include "nodewright.seesCluster" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "nodewright.readyMarker" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "hook") | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation
data:
  purpose: Records that this release was installed successfully. Without it, the uninstall hooks delete nothing.
{{- end }}
