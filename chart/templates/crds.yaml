{{- /* Templated, because Helm never upgrades crds/. Kept on uninstall, because deleting a CRD deletes its resources. */ -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- if or $v.legacy.enabled (ne $crd.spec.group "skyhook.nvidia.com") }}
{{- $labels := include "nodewright.labels" (dict "context" $ "component" "crds") | fromYaml }}
{{- $annotations := mergeOverwrite (dict) (default (dict) $crd.metadata.annotations) (dict "helm.sh/resource-policy" "keep") }}
{{- $_ := set $crd.metadata "labels" $labels }}
{{- $_ := set $crd.metadata "annotations" $annotations }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
