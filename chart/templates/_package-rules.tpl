{{/* CEL conditions on one package change, `c`, generated from the rules in packagePolicy. */}}

{{/* Whether `value` matches one of `patterns` as a whole; true without patterns. Fails on an invalid pattern. */}}
{{- define "nodewright.cel.matches" -}}
{{- $groups := list -}}
{{- range .patterns -}}
{{- $_ := mustRegexMatch . "" -}}
{{- $groups = append $groups (printf "(?:%s)" .) -}}
{{- end -}}
{{- if $groups -}}
{{ .value }}.matches({{ printf "^(?:%s)$" (join "|" $groups) | toJson }})
{{- else -}}
true
{{- end -}}
{{- end -}}

{{/* Whether the registries and images of `rule` match `image`, whatever its tag or digest. */}}
{{- define "nodewright.cel.covers" -}}
({{ include "nodewright.cel.matches" (dict "patterns" .rule.registries "value" (printf "%s.split('/')[0]" .image)) }}
  && {{ include "nodewright.cel.matches" (dict "patterns" .rule.images "value" (printf "%s.find('^[^/]+/[^:@]*')" .image)) }})
{{- end -}}

{{/* Whether a rule's versions and shas match. */}}
{{- define "nodewright.cel.release" -}}
{{ include "nodewright.cel.matches" (dict "patterns" .versions "value" "c.version") }}
{{- with .shas }} && c.sha in {{ toJson . }}{{ end -}}
{{- end -}}

{{- define "nodewright.cel.denies" -}}
({{ include "nodewright.cel.covers" (dict "rule" . "image" "c.image") }} && {{ include "nodewright.cel.release" . }})
{{- if not (or .versions .shas) }}
|| (c.agent != '' && {{ include "nodewright.cel.covers" (dict "rule" . "image" "c.agent") }})
{{- end -}}
{{- end -}}

{{/* Whether an allow rule permits the change to those who may use it. Any version may be removed. */}}
{{- define "nodewright.cel.permits" -}}
c.operation in {{ .operations | default (list "Add" "Update" "Remove") | toJson }}
  && {{ include "nodewright.cel.covers" (dict "rule" . "image" "c.image") }}
  && (c.operation == 'Remove' || ({{ include "nodewright.cel.release" . }}
    {{- if .requireDigest }} && c.sha != ''{{ end }}
    && (c.agent == ''
      {{- with .agentImages }} || {{ include "nodewright.cel.matches" (dict "patterns" . "value" "c.agent") }}{{ end }})))
{{- end -}}

{{/* Whether the requester may use an allow rule, RBAC aside. */}}
{{- define "nodewright.cel.grants" -}}
{{ .anyone | default false }}
{{- range .subjects }}
{{- if eq .kind "Group" }} || {{ toJson .name }} in request.userInfo.?groups.orValue([])
{{- else if eq .kind "User" }} || request.userInfo.username == {{ toJson .name }}
{{- else }} || request.userInfo.username == {{ printf "system:serviceaccount:%s:%s" .namespace .name | toJson }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Lists the changes in a variable, for a message. */}}
{{- define "nodewright.cel.listed" -}}
{{ . }}.map(c, c.operation + ' ' + c.key + '=' + c.image + ':' + c.version).join(', ')
{{- end -}}
