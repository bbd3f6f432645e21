{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.webhook.enable }}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $service := include "nodewright.webhookService" . -}}
{{- $resources := list (dict "name" "nodewright" "plural" "nodewrights") (dict "name" "deploymentpolicy" "plural" "deploymentpolicies") -}}
{{- if $v.legacy.enabled }}
{{- $resources = append $resources (dict "group" "skyhook" "name" "skyhook" "plural" "skyhooks") }}
{{- $resources = append $resources (dict "group" "skyhook" "name" "deploymentpolicy" "plural" "deploymentpolicies" "webhook" "legacy-deploymentpolicy") }}
{{- end }}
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
  {{- range $resource := append $resources (dict "name" "maintenancepolicy" "plural" "maintenancepolicies") }}
  # Writes to these resources fail until the CA bundle has been injected.
  {{- $group := default "nodewright" $resource.group }}
  - name: {{ $verb }}-{{ default $resource.name $resource.webhook }}.nvidia.com
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: {{ $service | quote }}
        namespace: {{ $.Release.Namespace | quote }}
        path: /{{ $verb }}-{{ $group }}-nvidia-com-v1alpha1-{{ $resource.name }}
        port: {{ (first $v.webhookService.ports).port }}
    rules:
      - apiGroups: [{{ $group }}.nvidia.com]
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
  {{- if eq $kind "Validating" }}
  # This one only warns, so a deletion does not depend on the operator.
  - name: warn-nodewright-deletion.nvidia.com
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: {{ $service | quote }}
        namespace: {{ $.Release.Namespace | quote }}
        path: /validate-nodewright-nvidia-com-v1alpha1-nodewright
        port: {{ (first $v.webhookService.ports).port }}
    rules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        resources: [nodewrights]
        scope: "*"
    failurePolicy: Ignore
    matchPolicy: Equivalent
    sideEffects: None
    timeoutSeconds: 3
  {{- end }}
{{- end }}
{{- end }}
