{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.packagePods.rejectCopies }}
{{- $name := printf "%s-reject-copies" (include "nodewright.fullname" .) -}}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "package-pods") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}
    objectSelector:
      matchExpressions:
        - {key: nodewright.nvidia.com/name, operator: Exists}
        - {key: nodewright.nvidia.com/stage, operator: Exists}
    resourceRules:
      - {apiGroups: [batch], apiVersions: [v1], resources: [jobs], operations: [CREATE]}
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}
  validations:
    # The Job controller's user name differs between distributions. Unlike kubectl, it names no field manager.
    - expression: |-
        has(object.metadata.ownerReferences) && (request.resource.resource == 'pods'
          ? request.userInfo.username.startsWith('system:') || !has(request.options.fieldManager)
          : {{ printf "system:serviceaccounts:%s" .Release.Namespace | toJson }} in request.userInfo.groups)
      reason: Forbidden
      message: >-
        a copy of a NodeWright Job or pod could change or reboot an undrained node; leave it out, because the
        operator creates the Jobs that are still needed, or use kubectl nodewright package rerun
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "package-pods") | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
