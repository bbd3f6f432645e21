{{/* CEL that lists the package changes in a request. It does not depend on the policy's rules. */}}

{{/* Whether field `key` differs between maps `a` and `b`. Typed clients write zero values for absent fields. */}}
{{- define "nodewright.cel.valueDiffers" -}}
[[{{ .a }}[?{{ .key }}].orValue(dyn(false)), {{ .b }}[?{{ .key }}].orValue(dyn(false))]]
  .exists(pair, pair[0] != pair[1] && !pair.all(value, value in variables.zero))
{{- end -}}

{{/* The fields that differ between objects `a` and `b`. In user data, such as a configMap, an empty value counts. */}}
{{- define "nodewright.cel.changedFields" -}}
({{ .a }}.map(field, field) + {{ .b }}.map(field, field)).filter(field,
  field in ['interrupt', 'uninstall', 'nodeSelectors', 'podNonInterruptLabels']
    ? [[{{ .a }}[?field].orValue(dyn({})), {{ .b }}[?field].orValue(dyn({}))]].exists(parts,
        (parts[0].map(part, part) + parts[1].map(part, part)).exists(part,
          {{ include "nodewright.cel.valueDiffers" (dict "a" "parts[0]" "b" "parts[1]" "key" "part") }}))
    : {{ include "nodewright.cel.valueDiffers" (dict "a" .a "b" .b "key" "field") }})
{{- end -}}

{{/* An image reference as a container runtime resolves it: host/path, with any tag and digest. */}}
{{- define "nodewright.cel.normalized" -}}
[string({{ . }})]
  .map(ref, ref.contains('/') && ref.split('/')[0].matches('[.:A-Z]|^localhost$') ? ref.split('/', 2) : ['docker.io', ref])
  .map(ref, [(ref[0].endsWith(':443') ? ref[0].substring(0, size(ref[0]) - 4) : ref[0]).lowerAscii(), ref[1]])
  .map(ref, ref[0] in ['docker.io', 'index.docker.io', 'registry-1.docker.io', 'registry.hub.docker.com']
    ? 'docker.io/' + (ref[1].contains('/') ? '' : 'library/') + ref[1]
    : ref[0] + '/' + ref[1])[0]
{{- end -}}

{{- define "nodewright.cel.uninstalling" -}}
({{ . }}.?uninstall.?enabled.orValue(false) && {{ . }}.?uninstall.?apply.orValue(false))
{{- end -}}

{{/* Policy variables. The last, `changes`, has one entry for each Add, Update and Remove. */}}
{{- define "nodewright.packageChanges" -}}
- name: zero
  expression: "[dyn(false), dyn(0), dyn(''), dyn({}), dyn([])]"
- name: oldSpec
  expression: "dyn(oldObject == null ? {} : oldObject.?spec.orValue({}))"
- name: newSpec
  expression: "dyn(object == null ? {} : object.?spec.orValue({}))"
- name: before
  expression: dyn(variables.oldSpec.?packages.orValue({}))
- name: after
  expression: dyn(variables.newSpec.?packages.orValue({}))
- name: rolloutChanged
  expression: |-
    {{- include "nodewright.cel.changedFields" (dict "a" "variables.oldSpec" "b" "variables.newSpec") | nindent 4 }}
      .exists(field, field != 'packages')
- name: updated
  expression: |-
    variables.after.filter(key, key in variables.before && (variables.rolloutChanged ||
      {{- include "nodewright.cel.changedFields" (dict "a" "variables.before[key]" "b" "variables.after[key]") | nindent 6 }}
        .exists(field, field == 'name' ? !(variables.after[key].?name.orValue('') in [dyn(''), dyn(key)])
          : field != 'uninstall' || !{{ include "nodewright.cel.uninstalling" "variables.after[key]" }})))
- name: removed
  expression: |-
    variables.before.filter(key, !(key in variables.after)
      || variables.before[key].?image.orValue('') != variables.after[key].?image.orValue('')
      || ({{ include "nodewright.cel.uninstalling" "variables.after[key]" }}
        && !{{ include "nodewright.cel.uninstalling" "variables.before[key]" }}))
- name: changes
  expression: |-
    (variables.after.filter(key, !(key in variables.before)).map(key, [dyn('Add'), dyn(key), variables.after[key]])
      + variables.updated.map(key, [dyn('Update'), dyn(key), variables.after[key]])
      + variables.removed.map(key, [dyn('Remove'), dyn(key), variables.before[key]])
    ).map(change, {
      'operation': string(change[0]),
      'key': string(change[1]),
      'name': string(change[2].?name.orValue('')),
      'version': string(change[2].?version.orValue('')),
      'sha': string(change[2].?containerSHA.orValue('')),
      'image': {{- include "nodewright.cel.normalized" "change[2].?image.orValue('')" | nindent 8 }},
      'agent': change[2].?agentImageOverride.orValue('') == '' ? '' :
        {{- include "nodewright.cel.normalized" "change[2].agentImageOverride" | nindent 8 }}
    })
{{- end -}}
