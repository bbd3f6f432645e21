{{/* Empty when the chart is rendered without a cluster, as Argo CD, Kustomize and helm template do.
Every cluster has this ClusterRole, and whoever installs the chart may read ClusterRoles. */}}
{{- define "nodewright.seesCluster" -}}
{{- if lookup "rbac.authorization.k8s.io/v1" "ClusterRole" "" "system:discovery" }}true{{ end -}}
{{- end -}}

{{/* Annotations of every hook object. Takes a dict of hook and weight. */}}
{{- define "nodewright.hookAnnotations" -}}
helm.sh/hook: {{ .hook }}
helm.sh/hook-weight: {{ .weight | quote }}
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}

{{/* A Job that runs one script with kubectl. Takes a dict of context, name, hook, weight, timeout and script. */}}
{{- define "nodewright.hookJob" -}}
{{- $root := .context -}}
{{- $pod := include "nodewright.hookPod" . -}}
{{- $job := .name -}}
{{- /* Helm replaces a hook's Job. kubectl apply cannot change its pod template, so each template needs its own name. */ -}}
{{- if or (not (include "nodewright.seesCluster" $root)) (and $root.Release.IsInstall (lookup "batch/v1" "Job" $root.Release.Namespace $job)) -}}
{{- $job = include "nodewright.shortName" (list $job (sha256sum $pod | trunc 8)) -}}
{{- end -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $job }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
  annotations:
    {{- include "nodewright.hookAnnotations" . | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .timeout }}
  template:
    {{- $pod | replace "@JOB@" $job | nindent 4 }}
{{- end -}}

{{/* The pod template of nodewright.hookJob, which takes the same dict. */}}
{{- define "nodewright.hookPod" -}}
{{- $root := .context -}}
{{- $range := include "nodewright.limitRange" $root | fromYaml -}}
{{- $limits := default (dict "cpu" "500m" "memory" "512Mi") $range.default -}}
{{- $requests := default (dict "cpu" "250m" "memory" "256Mi") $range.defaultRequest -}}
metadata:
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
spec:
  serviceAccountName: {{ .name }}
  restartPolicy: Never
  {{- include "nodewright.pullSecrets" $root | nindent 2 }}
  securityContext:
    {{- include "nodewright.podSecurityContext" $root | nindent 4 }}
  {{- include "nodewright.placement" $root | nindent 2 }}
  affinity:
    nodeAffinity:
      {{- include "nodewright.nodeAffinity" $root | nindent 6 }}
  containers:
    - name: kubectl
      image: {{ include "nodewright.hookImage" $root | quote }}
      command: [/bin/sh, -c]
      args:
        - |
          {{- .script | nindent 10 }}
      env:
        # kubectl needs a writable directory for its discovery cache.
        - name: HOME
          value: /tmp
      resources:
        limits:
          {{- toYaml $limits | nindent 10 }}
        requests:
          {{- toYaml $requests | nindent 10 }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      volumeMounts:
        - name: tmp
          mountPath: /tmp
  volumes:
    - name: tmp
      emptyDir: {}
{{- end -}}

{{/* A hook's ServiceAccount and RBAC permissions. Takes a dict of context, name, hook, weight, clusterRules and rules. */}}
{{- define "nodewright.hookAccount" -}}
{{- $root := .context -}}
{{- $hook := . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
  annotations:
    {{- include "nodewright.hookAnnotations" . | nindent 4 }}
{{- range $scope := list (dict "prefix" "Cluster" "rules" .clusterRules) (dict "prefix" "" "rules" .rules) }}
{{- if $scope.rules }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $scope.prefix }}Role
metadata:
  name: {{ $hook.name }}
  {{- if not $scope.prefix }}
  namespace: {{ $root.Release.Namespace | quote }}
  {{- end }}
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
  annotations:
    {{- include "nodewright.hookAnnotations" $hook | nindent 4 }}
rules:
  {{- toYaml $scope.rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $scope.prefix }}RoleBinding
metadata:
  name: {{ $hook.name }}
  {{- if not $scope.prefix }}
  namespace: {{ $root.Release.Namespace | quote }}
  {{- end }}
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
  annotations:
    {{- include "nodewright.hookAnnotations" $hook | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $scope.prefix }}Role
  name: {{ $hook.name }}
subjects:
  - kind: ServiceAccount
    name: {{ $hook.name }}
    namespace: {{ $root.Release.Namespace | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "nodewright.readyMarker" -}}
{{ include "nodewright.fullname" . }}-release-ready
{{- end -}}

{{/* A pre-delete script that runs only if Helm uninstalls a release that became ready. Takes a dict of context and script. */}}
{{- define "nodewright.ifUninstalling" -}}
{{- $root := .context -}}
{{- print ($root.Files.Get "files/release-ready.sh") ($root.Files.Get "files/field-managers.sh") ($root.Files.Get "files/helm-only.sh") .script
  | replace "@NAMESPACE@" $root.Release.Namespace
  | replace "@MARKER@" (include "nodewright.readyMarker" $root)
  | replace "@MANAGER@" (printf "%s-controller-manager" (include "nodewright.fullname" $root)) -}}
{{- end -}}

{{/* The RBAC rules that nodewright.ifUninstalling needs, and that let a hook delete the marker. */}}
{{- define "nodewright.uninstallRules" -}}
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "nodewright.readyMarker" . | quote }}]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [{{ printf "%s-controller-manager" (include "nodewright.fullname" .) | quote }}]
  verbs: [get]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get]
{{- end -}}
