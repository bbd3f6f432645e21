{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.selectorMigration.enabled }}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $name := include "nodewright.shortName" (list $fullname "selector-migration") -}}
{{- $rules := list (dict "apiGroups" (list "apps") "resources" (list "deployments") "resourceNames" (list (printf "%s-controller-manager" $fullname)) "verbs" (list "get" "delete")) -}}
{{- $rules = append $rules (dict "apiGroups" (list "batch") "resources" (list "jobs") "verbs" (list "get")) -}}
{{ include "nodewright.hookAccount" (dict "context" . "name" $name "hook" "pre-upgrade" "weight" -10 "clusterRules" (list) "rules" $rules) }}
---
{{- $script := print (.Files.Get "files/field-managers.sh") (.Files.Get "files/selector-migration.sh") | replace "@DEPLOYMENT@" (printf "%s-controller-manager" $fullname) | replace "@NAMESPACE@" .Release.Namespace | replace "@NAME@" (include "nodewright.name" .) | replace "@INSTANCE@" .Release.Name }}
{{ include "nodewright.hookJob" (dict "context" . "name" $name "hook" "pre-upgrade" "weight" -5 "timeout" $v.selectorMigration.jobTimeoutSeconds "script" $script) }}
{{- end }}
