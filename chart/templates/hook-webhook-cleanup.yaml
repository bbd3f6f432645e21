{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if and $v.webhook.enable (include "nodewright.seesCluster" .) }}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $name := include "nodewright.shortName" (list $fullname "webhook-cleanup") -}}
{{- $clusterRules := list (dict
  "apiGroups" (list "admissionregistration.k8s.io")
  "resources" (list "validatingwebhookconfigurations" "mutatingwebhookconfigurations")
  "resourceNames" (list (printf "%s-validating-webhook" $fullname) (printf "%s-mutating-webhook" $fullname) "skyhook-operator-validating-webhook" "skyhook-operator-mutating-webhook")
  "verbs" (list "get" "delete")) -}}
{{- $rules := append (include "nodewright.uninstallRules" . | fromYamlArray) (dict "apiGroups" (list "") "resources" (list "secrets") "resourceNames" (list $v.webhook.secretName) "verbs" (list "get" "delete")) -}}
{{ include "nodewright.hookAccount" (dict "context" . "name" $name "hook" "pre-delete" "weight" -10 "clusterRules" $clusterRules "rules" $rules) }}
---
{{- /* A configuration that outlives its Service refuses every write that it matches. */}}
{{- $script := printf "set -e\nkubectl delete validatingwebhookconfiguration %s-validating-webhook skyhook-operator-validating-webhook --ignore-not-found\nkubectl delete mutatingwebhookconfiguration %s-mutating-webhook skyhook-operator-mutating-webhook --ignore-not-found\nkubectl delete secret %s --namespace @NAMESPACE@ --ignore-not-found\nkubectl delete configmap @MARKER@ --namespace @NAMESPACE@ --ignore-not-found" $fullname $fullname $v.webhook.secretName }}
{{ include "nodewright.hookJob" (dict "context" . "name" $name "hook" "pre-delete" "weight" 0 "timeout" 120 "script" (include "nodewright.ifUninstalling" (dict "context" . "script" $script))) }}
{{- end }}
