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
    # Some distributions give the Job controller another user name, and others another field manager.
    - expression: |-
        has(object.metadata.ownerReferences) && (request.resource.resource == 'pods'
          ? request.userInfo.username in ['system:serviceaccount:kube-system:job-controller', 'system:kube-controller-manager']
            || has(object.metadata.managedFields) && size(object.metadata.managedFields) == 1
              && object.metadata.managedFields.all(entry, has(entry.manager) && entry.manager == 'kube-controller-manager')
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
