{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if and (not $v.legacy.enabled) $v.legacy.blockUpgradeIfPresent }}
{{- $name := include "nodewright.shortName" (list (include "nodewright.fullname" .) "legacy-guard") -}}
{{- $rules := list (dict "apiGroups" (list "skyhook.nvidia.com") "resources" (list "skyhooks" "deploymentpolicies") "verbs" (list "list")) -}}
{{- /* Runs before the selector migration hook, which may delete the running operator. */ -}}
{{ include "nodewright.hookAccount" (dict "context" . "name" $name "hook" "pre-upgrade" "weight" -20 "clusterRules" $rules "rules" (list)) }}
---
{{ include "nodewright.hookJob" (dict "context" . "name" $name "hook" "pre-upgrade" "weight" -15 "timeout" 120 "script" (.Files.Get "files/legacy-guard.sh")) }}
{{- end }}
