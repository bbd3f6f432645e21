{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.requireBudget }}
{{- $fullname := include "nodewright.fullname" . }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-require-budget
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "budget-policy") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: ["*"]
        resources: [nodewrights]
        operations: [CREATE, UPDATE]
      {{- if $v.legacy.enabled }}
      - apiGroups: [skyhook.nvidia.com]
        apiVersions: ["*"]
        resources: [skyhooks]
        operations: [CREATE, UPDATE]
      {{- end }}
  matchConditions:
    - name: not-the-mirror-of-a-skyhook
      expression: request.userInfo.username != {{ printf "system:serviceaccount:%s:%s-controller-manager" .Release.Namespace $fullname | toJson }}
    - name: the-spec-changes
      expression: oldObject == null || object.?spec != oldObject.?spec
  validations:
    - expression: |-
        object.?spec.?interruptionBudget.?count.hasValue() || object.?spec.?interruptionBudget.?percent.hasValue()
        || object.?spec.?deploymentPolicy.orValue('') != ''
        || object.?spec.?packages.orValue({}).all(name, !has(object.spec.packages[name].interrupt)
          && size(object.spec.packages[name].?configInterrupts.orValue({})) == 0)
      message: "requireBudget: a package with an interrupt needs a budget; set spec.interruptionBudget, such as {count: 1}, or spec.deploymentPolicy"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-require-budget
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "budget-policy") | nindent 4 }}
spec:
  policyName: {{ $fullname }}-require-budget
  validationActions: [Deny]
{{- end }}
