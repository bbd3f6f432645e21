{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if and $v.cleanup.enabled (include "nodewright.seesCluster" .) }}
{{- $name := include "nodewright.shortName" (list (include "nodewright.fullname" .) "skyhook-cleanup") -}}
{{- $verbs := list "get" "list" "watch" "delete" -}}
{{- $rules := list
  (dict "apiGroups" (list "nodewright.nvidia.com") "resources" (list "nodewrights" "deploymentpolicies" "maintenancepolicies") "verbs" $verbs)
  (dict "apiGroups" (list "skyhook.nvidia.com") "resources" (list "skyhooks" "deploymentpolicies") "verbs" $verbs) -}}
{{- $manager := printf "%s-controller-manager" (include "nodewright.fullname" .) -}}
{{- $namespaced := append (include "nodewright.uninstallRules" . | fromYamlArray)
  (dict "apiGroups" (list "apps") "resources" (list "deployments") "resourceNames" (list $manager) "verbs" (list "get")) -}}
{{- $script := .Files.Get "files/cleanup.sh" | replace "@SECONDS@" (toString (int $v.cleanup.jobTimeoutSeconds)) -}}
{{ include "nodewright.hookAccount" (dict "context" . "name" $name "hook" "pre-delete" "weight" -10 "clusterRules" $rules "rules" $namespaced) }}
---
{{ include "nodewright.hookJob" (dict "context" . "name" $name "hook" "pre-delete" "weight" -5 "timeout" $v.cleanup.jobTimeoutSeconds "script" (include "nodewright.ifUninstalling" (dict "context" . "script" $script))) }}
{{- end }}
