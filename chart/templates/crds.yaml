{{- /* Templated, because Helm never upgrades crds/. Never deleted or pruned, because deleting a CRD deletes its resources. */ -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $keep := dict
  "helm.sh/resource-policy" "keep"
  "argocd.argoproj.io/sync-options" "Prune=false,Delete=false"
  "kustomize.toolkit.fluxcd.io/prune" "disabled" -}}
{{- range $path, $_ := .Files.Glob "files/crds/*.yaml" }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- if or $v.legacy.enabled (ne $crd.spec.group "skyhook.nvidia.com") }}
{{- $labels := include "nodewright.labels" (dict "context" $ "component" "crds") | fromYaml }}
{{- $annotations := mergeOverwrite (dict) (default (dict) $crd.metadata.annotations) $keep }}
{{- $_ := set $crd.metadata "labels" $labels }}
{{- $_ := set $crd.metadata "annotations" $annotations }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
