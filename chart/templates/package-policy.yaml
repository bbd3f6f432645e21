{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $policy := $v.packagePolicy -}}
{{- if $policy.enabled }}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $accounts := printf "system:serviceaccount:%s:" .Release.Namespace -}}
{{- $rbac := list -}}
{{- range $name, $rule := $policy.allow }}
{{- if not (or $rule.registries $rule.images) }}
{{- fail (printf "packagePolicy.allow.%s: set registries or images" $name) }}
{{- else if eq (not $rule.anyone) (not (or $rule.subjects $rule.rbac)) }}
{{- fail (printf "packagePolicy.allow.%s: set either anyone: true, or one or both of subjects and rbac: true" $name) }}
{{- else if $rule.rbac }}
{{- $rbac = append $rbac $name }}
{{- end }}
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $fullname }}-package-policy
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "package-policy") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [nodewright.nvidia.com]
        apiVersions: ["*"]
        resources: [nodewrights]
        operations: [CREATE, UPDATE, DELETE]
      {{- if $v.legacy.enabled }}
      - apiGroups: [skyhook.nvidia.com]
        apiVersions: ["*"]
        resources: [skyhooks]
        operations: [CREATE, UPDATE]
      {{- end }}
  matchConditions:
    - name: not-the-mirror-of-a-skyhook
      expression: request.operation != 'CREATE' || request.userInfo.username != {{ printf "%s%s-controller-manager" $accounts $fullname | toJson }}
    - name: not-the-uninstall-hook
      expression: request.operation != 'DELETE' || request.userInfo.username != {{ print $accounts (include "nodewright.shortName" (list $fullname "skyhook-cleanup")) | toJson }}
  variables:
    {{- include "nodewright.packageChanges" . | nindent 4 }}
    - name: malformed
      expression: |-
        variables.changes.filter(c, c.operation != 'Remove' && (!c.image.matches('^[^/]+/[^:@]+$') || !(c.name in ['', c.key])))
    - name: denied
      expression: |-
        variables.changes.filter(c, c.operation != 'Remove' && (false
          {{- range $policy.deny }}
          || {{ include "nodewright.cel.denies" . | nindent 12 | trim }}
          {{- end }}))
    {{- if $policy.allow }}
    # Changes that no rule permits to this requester without RBAC. Anyone may remove a package that no rule covers.
    - name: ungranted
      expression: |-
        variables.changes.filter(c, (c.operation != 'Remove'
          {{- range $policy.allow }}
          || {{ include "nodewright.cel.covers" (dict "rule" . "image" "c.image") | nindent 12 | trim }}
          {{- end }})
          {{- range $policy.allow }}
          && !(({{ include "nodewright.cel.grants" . }})
            && {{ include "nodewright.cel.permits" . | nindent 12 | trim }})
          {{- end }})
    - name: refused
      expression: |-
        variables.ungranted.filter(c, true
          {{- range $rbac }}
          && !({{ include "nodewright.cel.permits" (get $policy.allow .) | nindent 12 | trim }})
          {{- end }})
    {{- range $index, $name := $rbac }}
    # A variable is evaluated at most once, and only if it is used.
    - name: mayUse{{ $index }}
      expression: authorizer.group('packagepolicy.nodewright.nvidia.com').resource('packagerules').name({{ toJson $name }}).check('use').allowed()
    {{- end }}
    {{- end }}
  validations:
    - expression: size(variables.malformed) == 0
      messageExpression: >-
        'packagePolicy: set the tag in version, the digest in containerSHA, and no name other than the key: '
        + variables.malformed.map(c, c.key + '=' + c.image).join(', ')
      reason: Forbidden
    - expression: size(variables.denied) == 0
      messageExpression: >-
        'packagePolicy: a deny entry matches the image or agentImageOverride of: '
        + {{ include "nodewright.cel.listed" "variables.denied" }}
      reason: Forbidden
    {{- if $policy.allow }}
    - expression: size(variables.refused) == 0
      messageExpression: >-
        'packagePolicy: no allow rule permits ' + request.userInfo.username + ' to: '
        + {{ include "nodewright.cel.listed" "variables.refused" }}
      reason: Forbidden
    {{- end }}
    {{- if $rbac }}
    # Separate, because a message cannot use the authorizer.
    - expression: |-
        size(variables.refused) > 0 || variables.ungranted.all(c, false
          {{- range $index, $name := $rbac }}
          || ({{ include "nodewright.cel.permits" (get $policy.allow $name) | nindent 12 | trim }} && variables.mayUse{{ $index }})
          {{- end }})
      messageExpression: |-
        'packagePolicy: ' + request.userInfo.username + ' needs the RBAC verb use on packagerules.packagepolicy.nodewright.nvidia.com for: ' + variables.ungranted.map(c, c.operation + ' ' + c.key + ' (rule ' + [
          {{- range $index, $name := $rbac }}{{ if $index }},{{ end }}
          {{ include "nodewright.cel.permits" (get $policy.allow $name) | nindent 12 | trim }} ? {{ toJson $name }} : ''
          {{- end }}].filter(rule, rule != '').join(' or ') + ')').join(', ')
      reason: Forbidden
    {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $fullname }}-package-policy
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "package-policy") | nindent 4 }}
spec:
  policyName: {{ $fullname }}-package-policy
  validationActions: [{{ $policy.mode }}]
{{- end }}
