{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.webhook.enable }}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $service := include "nodewright.webhookService" . -}}
{{- /* Entries of the legacy group join these lists together with its mirror. */ -}}
{{- $resources := list (dict "name" "nodewright" "plural" "nodewrights") (dict "name" "deploymentpolicy" "plural" "deploymentpolicies") -}}
{{- range $kind := list "Mutating" "Validating" }}
{{- $verb := ternary "mutate" "validate" (eq $kind "Mutating") }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}WebhookConfiguration
metadata:
  name: {{ $fullname }}-{{ lower $kind }}-webhook
  labels:
    nodewright.nvidia.com/webhook-config: "true"
    {{- include "nodewright.labels" (dict "context" $ "component" "webhook") | nindent 4 }}
  {{- if $v.webhook.certManager.enabled }}
  annotations:
    cert-manager.io/inject-ca-from: {{ $.Release.Namespace }}/{{ $fullname }}-webhook
  {{- end }}
webhooks:
  {{- range $resource := $resources }}
  # Writes to these resources fail until the CA bundle has been injected.
  - name: {{ $verb }}-{{ $resource.name }}.nvidia.com
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: {{ $service | quote }}
        namespace: {{ $.Release.Namespace | quote }}
        path: /{{ $verb }}-nodewright-nvidia-com-v1alpha1-{{ $resource.name }}
        port: {{ (first $v.webhookService.ports).port }}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE{{ if and (eq $kind "Validating") (eq $resource.name "deploymentpolicy") }}, DELETE{{ end }}]
        resources: [{{ $resource.plural }}]
        scope: "*"
    failurePolicy: Fail
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 10
    {{- if eq $kind "Mutating" }}
    reinvocationPolicy: Never
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
