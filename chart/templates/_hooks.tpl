{{/* Annotations of every hook object. Takes a dict of hook and weight. */}}
{{- define "nodewright.hookAnnotations" -}}
helm.sh/hook: {{ .hook }}
helm.sh/hook-weight: {{ .weight | quote }}
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}

{{/* A Job that runs one script with kubectl. Takes a dict of context, name, hook, weight, timeout and script. */}}
{{- define "nodewright.hookJob" -}}
{{- $root := .context -}}
{{- $v := include "nodewright.values" $root | fromYaml -}}
{{- $range := include "nodewright.limitRange" $root | fromYaml -}}
{{- $limits := default (dict "cpu" "500m" "memory" "512Mi") $range.default -}}
{{- $requests := default (dict "cpu" "250m" "memory" "256Mi") $range.defaultRequest -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .name }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 4 }}
  annotations:
    {{- include "nodewright.hookAnnotations" . | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .timeout }}
  template:
    metadata:
      labels:
        {{- include "nodewright.labels" (dict "context" $root "component" "hook") | nindent 8 }}
    spec:
      serviceAccountName: {{ .name }}
      restartPolicy: Never
      {{- include "nodewright.pullSecrets" $root | nindent 6 }}
      securityContext:
        {{- include "nodewright.podSecurityContext" $root | nindent 8 }}
      {{- include "nodewright.placement" $root | nindent 6 }}
      affinity:
        nodeAffinity:
          {{- include "nodewright.nodeAffinity" $root | nindent 10 }}
      containers:
        - name: kubectl
          image: {{ include "nodewright.hookImage" $root | quote }}
          command: [/bin/sh, -c]
          args:
            - |
              {{- .script | nindent 14 }}
          env:
            # kubectl needs a writable directory for its discovery cache.
            - name: HOME
              value: /tmp
          resources:
            limits:
              {{- toYaml $limits | nindent 14 }}
            requests:
              {{- toYaml $requests | nindent 14 }}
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

{{/* A pre-delete script that runs only if the release became ready. Takes a dict of context and script. */}}
{{- define "nodewright.ifReleaseReady" -}}
{{- $root := .context -}}
{{- print ($root.Files.Get "files/release-ready.sh") .script
  | replace "@NAMESPACE@" $root.Release.Namespace
  | replace "@MARKER@" (include "nodewright.readyMarker" $root)
  | replace "@MANAGER@" (printf "%s-controller-manager" (include "nodewright.fullname" $root)) -}}
{{- end -}}

{{/* The RBAC rules that nodewright.ifReleaseReady needs, and that let a hook delete the marker. */}}
{{- define "nodewright.releaseReadyRules" -}}
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "nodewright.readyMarker" . | quote }}]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [{{ printf "%s-controller-manager" (include "nodewright.fullname" .) | quote }}]
  verbs: [get]
{{- end -}}
