{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $labels := include "nodewright.labels" (dict "context" . "component" "rbac") -}}
{{- $ns := .Release.Namespace -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-manager-role
  labels:
    {{- $labels | nindent 4 }}
rules:
  # Watch nodes and update their annotations, labels, taints and cordons.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch, patch]
  # Set node conditions.
  - apiGroups: [""]
    resources: [nodes/status]
    verbs: [patch]
  # Drain pods in any namespace and track package pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  # Events about nodes and NodeWrights are stored in the default namespace.
  - apiGroups: ["", events.k8s.io]
    resources: [events]
    verbs: [create]
  # Manage finalizers and annotations.
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights]
    verbs: [get, list, watch, patch]
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights/status]
    verbs: [patch]
  # Set blockOwnerDeletion where OwnerReferencesPermissionEnforcement is enabled.
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights/finalizers]
    verbs: [update]
  - apiGroups: [nodewright.nvidia.com]
    resources: [deploymentpolicies, maintenancepolicies]
    verbs: [get, list, watch]
  - apiGroups: [nodewright.nvidia.com]
    resources: [maintenancepolicies/status]
    verbs: [patch]
  {{- if $v.legacy.enabled }}
  # Migration: read legacy objects, remove the Skyhook operator's finalizer, create the mirrors.
  - apiGroups: [skyhook.nvidia.com]
    resources: [skyhooks]
    verbs: [get, list, watch, patch]
  - apiGroups: [skyhook.nvidia.com]
    resources: [deploymentpolicies]
    verbs: [get, list, watch]
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights]
    verbs: [create]
  - apiGroups: [nodewright.nvidia.com]
    resources: [deploymentpolicies]
    verbs: [create, patch]
  {{- end }}
  {{- if $v.webhook.enable }}
  # Check and inject the CA bundle.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations, mutatingwebhookconfigurations]
    verbs: [list, watch]
  {{- if not $v.webhook.certManager.enabled }}
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ $fullname }}-validating-webhook]
    verbs: [update]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [mutatingwebhookconfigurations]
    resourceNames: [{{ $fullname }}-mutating-webhook]
    verbs: [update]
  {{- end }}
  {{- end }}
  # Authenticate and authorize metrics requests.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-manager-rolebinding
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}-manager-role
subjects:
  - kind: ServiceAccount
    name: {{ $fullname }}-controller-manager
    namespace: {{ $ns | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-manager-role
  namespace: {{ $ns | quote }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, create, patch, delete]
  # Keep the revisions of each NodeWright.
  - apiGroups: [apps]
    resources: [controllerrevisions]
    verbs: [get, list, watch, create, patch, delete]
  # Read why a Job's pod was rejected.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  {{- if $v.webhook.enable }}
  # The serving certificate, and no other Secret.
  {{- if not $v.webhook.certManager.enabled }}
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  {{- end }}
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $v.webhook.secretName | quote }}]
    verbs: {{ ternary "[get, list, watch]" "[get, list, watch, update]" $v.webhook.certManager.enabled }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-manager-namespaced-rolebinding
  namespace: {{ $ns | quote }}
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-manager-role
subjects:
  - kind: ServiceAccount
    name: {{ $fullname }}-controller-manager
    namespace: {{ $ns | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $fullname }}-leader-election-role
  namespace: {{ $ns | quote }}
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [3c22c1ae.nvidia.com]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $fullname }}-leader-election-rolebinding
  namespace: {{ $ns | quote }}
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $fullname }}-leader-election-role
subjects:
  - kind: ServiceAccount
    name: {{ $fullname }}-controller-manager
    namespace: {{ $ns | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $fullname }}-metrics-reader
  labels:
    {{- $labels | nindent 4 }}
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
{{- if $v.metrics.addServiceAccountBinding }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $fullname }}-metrics-reader-rolebinding
  labels:
    {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $fullname }}-metrics-reader
subjects:
  - kind: ServiceAccount
    name: {{ $v.metrics.serviceAccountName | quote }}
    namespace: {{ $v.metrics.serviceAccountNamespace | quote }}
{{- end }}
{{- range $role := list (dict "name" "viewer" "on" $v.rbac.createSkyhookViewerRole "verbs" (list "get" "list" "watch")) (dict "name" "editor" "on" $v.rbac.createSkyhookEditorRole "verbs" (list "get" "list" "watch" "create" "update" "patch" "delete")) }}
{{- if $role.on }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: skyhook-{{ $role.name }}-role
  labels:
    {{- $labels | nindent 4 }}
rules:
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights, deploymentpolicies]
    verbs: {{ toJson $role.verbs }}
  - apiGroups: [nodewright.nvidia.com]
    resources: [nodewrights/status]
    verbs: [get]
  # Read-only even for editors, whose rollouts these policies limit.
  - apiGroups: [nodewright.nvidia.com]
    resources: [maintenancepolicies]
    verbs: [get, list, watch]
  - apiGroups: [skyhook.nvidia.com]
    resources: [skyhooks, deploymentpolicies]
    verbs: {{ toJson $role.verbs }}
  - apiGroups: [skyhook.nvidia.com]
    resources: [skyhooks/status]
    verbs: [get]
{{- end }}
{{- end }}
