{{/* The values, with this chart's defaults for keys that an older release lacks. */}}
{{- define "nodewright.values" -}}
{{- $defaults := .Files.Get "files/defaults.yaml" | fromYaml -}}
{{- $values := mergeOverwrite $defaults (deepCopy .Values) -}}
{{- /* Chart 0.21.0 had its version as the agent's default tag, which --reuse-values carries over. It lacked these two keys. */ -}}
{{- $m := $values.controllerManager.manager -}}
{{- $inherited := not (and (hasKey .Values "packagePods") (hasKey .Values "packagePolicy")) -}}
{{- if and $inherited (eq (toString $m.agent.tag) "0.21.0") (ne (toString $m.image.tag) "0.21.0") -}}
{{- $_ := set $m.agent "tag" "" -}}
{{- end -}}
{{- toYaml $values -}}
{{- end -}}

{{/*
limitRange merged over its defaults; empty if disabled. The defaults are not in values.yaml, where Helm would merge them into {}.
A null key removes that default.
*/}}
{{- define "nodewright.limitRange" -}}
{{- $range := dict "default" (dict "cpu" "500m" "memory" "512Mi") "defaultRequest" (dict "cpu" "250m" "memory" "256Mi") -}}
{{- if and (hasKey .Values "limitRange") (not .Values.limitRange) -}}
{{- $range = dict -}}
{{- end -}}
{{- range $part, $quantities := .Values.limitRange -}}
{{- if kindIs "invalid" $quantities -}}
{{- $_ := unset $range $part -}}
{{- end -}}
{{- range $resource, $quantity := $quantities -}}
{{- if kindIs "invalid" $quantity -}}
{{- $_ := unset (get $range $part) $resource -}}
{{- else -}}
{{- $_ := set (get $range $part) $resource $quantity -}}
{{- end -}}
{{- end -}}
{{- if not (get $range $part) -}}
{{- $_ := unset $range $part -}}
{{- end -}}
{{- end -}}
{{- toYaml $range -}}
{{- end -}}

{{- define "nodewright.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" -}}
{{- end -}}

{{- define "nodewright.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 63 | trimSuffix "-" -}}
{{- else -}}
{{- $name := default .Chart.Name .Values.nameOverride -}}
{{- if contains $name .Release.Name -}}
{{- .Release.Name | trunc 63 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 63 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The Deployment's selector. It is immutable, so never change it. */}}
{{- define "nodewright.selectorLabels" -}}
control-plane: controller-manager
app.kubernetes.io/name: {{ include "nodewright.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* Labels of an object. Takes a dict of context and component. */}}
{{- define "nodewright.labels" -}}
{{- $root := .context -}}
helm.sh/chart: {{ printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
app.kubernetes.io/name: {{ include "nodewright.name" $root | quote }}
app.kubernetes.io/instance: {{ $root.Release.Name | quote }}
app.kubernetes.io/version: {{ $root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $root.Release.Service }}
app.kubernetes.io/created-by: {{ $root.Chart.Name }}
app.kubernetes.io/part-of: {{ $root.Chart.Name }}
app.kubernetes.io/component: {{ .component }}
{{- end -}}

{{/* "<prefix>-<suffix>" within the 63 characters of a Service or Job name. A shortened prefix ends in a hash to stay unique. */}}
{{- define "nodewright.shortName" -}}
{{- $prefix := first . -}}
{{- $room := sub 62 (len (last .)) | int -}}
{{- if gt (len $prefix) $room -}}
{{- $prefix = printf "%s-%s" (trunc (sub $room 9 | int) $prefix | trimAll "-.") (sha256sum $prefix | trunc 8) -}}
{{- end -}}
{{- printf "%s-%s" $prefix (last .) -}}
{{- end -}}

{{/* Takes a list of context and suffix. Unlike a release name, a Service name has no dots and starts with a letter. */}}
{{- define "nodewright.serviceName" -}}
{{- $prefix := include "nodewright.fullname" (first .) | replace "." "-" -}}
{{- include "nodewright.shortName" (list (regexReplaceAll "^[0-9]" $prefix "nw-${0}") (last .)) -}}
{{- end -}}

{{/* Helm drops keys that are set to null, so IDs missing from the user's values must not be restored from the defaults.
Without runAsNonRoot, the values come from --reuse-values of a release that had no such defaults. */}}
{{- define "nodewright.podSecurityContext" -}}
{{- $context := (include "nodewright.values" . | fromYaml).controllerManager.podSecurityContext -}}
{{- with (.Values.controllerManager).podSecurityContext -}}
{{- $given := . -}}
{{- range $id := list "runAsUser" "runAsGroup" "fsGroup" -}}
{{- if and (kindIs "invalid" (index $given $id)) (or (hasKey $given $id) (hasKey $given "runAsNonRoot")) -}}
{{- $_ := unset $context $id -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toYaml $context -}}
{{- end -}}

{{- define "nodewright.webhookService" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- default (include "nodewright.serviceName" (list . "webhook-service")) $v.webhook.serviceName -}}
{{- end -}}

{{/* An image reference from repository, tag, digest; takes a dict of image, default tag and the key to name in errors. */}}
{{- define "nodewright.image" -}}
{{- $tag := default .tag .image.tag -}}
{{- if not (or $tag .image.digest) -}}
{{- fail (printf "%s: set tag or digest" .key) -}}
{{- end -}}
{{- .image.repository -}}
{{- with $tag }}:{{ . }}{{ end -}}
{{- with .image.digest }}@{{ . }}{{ end -}}
{{- end -}}

{{- define "nodewright.hookImage" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $host := first (splitList "/" $v.webhook.removalImage) -}}
{{- if or (not (contains "/" $v.webhook.removalImage)) (not (or (contains "." $host) (contains ":" $host) (eq $host "localhost"))) -}}
{{- fail (printf "webhook.removalImage: %q has no registry host; use for example docker.io/%s" $v.webhook.removalImage $v.webhook.removalImage) -}}
{{- end -}}
{{- $image := dict "repository" $v.webhook.removalImage "tag" $v.webhook.removalTag "digest" $v.webhook.removalDigest -}}
{{- include "nodewright.image" (dict "image" $image "tag" "" "key" "webhook.removalTag or webhook.removalDigest") -}}
{{- end -}}

{{/* The port of an address such as ":8443"; takes a dict of address and key. */}}
{{- define "nodewright.port" -}}
{{- $port := regexFind "[0-9]+$" (toString .address) -}}
{{- if not $port -}}
{{- fail (printf "controllerManager.manager.env.%s: %q is not an address such as \":8443\"" .key .address) -}}
{{- end -}}
{{- $port -}}
{{- end -}}

{{/* The names in imagePullSecret and imagePullSecrets, separated by commas. */}}
{{- define "nodewright.pullSecretNames" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $names := list $v.imagePullSecret -}}
{{- range $v.imagePullSecrets -}}
{{- if kindIs "map" . -}}
{{- $names = append $names .name -}}
{{- else -}}
{{- $names = append $names . -}}
{{- end -}}
{{- end -}}
{{- $names | compact | uniq | join "," -}}
{{- end -}}

{{- define "nodewright.pullSecrets" -}}
{{- with include "nodewright.pullSecretNames" . -}}
imagePullSecrets:
  {{- range splitList "," . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end -}}
{{- end -}}

{{/* Scheduling settings of operator and hook pods. */}}
{{- define "nodewright.placement" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- with $v.controllerManager.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- with $v.controllerManager.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $v.controllerManager.selectors }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "nodewright.nodeAffinity" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
requiredDuringSchedulingIgnoredDuringExecution:
  nodeSelectorTerms:
    - matchExpressions:
        - key: kubernetes.io/arch
          operator: In
          values: [amd64, arm64]
        - key: kubernetes.io/os
          operator: In
          values: [linux]
        {{- with $v.controllerManager.nodeAffinity.matchExpressions }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end -}}

{{/* The operator's requests and limits. */}}
{{- define "nodewright.resources" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- if $v.controllerManager.manager.resources -}}
{{- toYaml $v.controllerManager.manager.resources -}}
{{- else -}}
{{- $nodes := int64 $v.estimatedNodeCount -}}
{{- $memory := add 512 (div (mul $nodes (add 2 (int64 $v.estimatedPackageCount))) 25) -}}
{{- $cpu := add 1000 (div $nodes 10) -}}
limits:
  cpu: {{ $cpu }}m
  memory: {{ $memory }}Mi
requests:
  cpu: {{ div $cpu 2 }}m
  memory: {{ div $memory 2 }}Mi
{{- end -}}
{{- end -}}

{{/* Empty if leader election is off. */}}
{{- define "nodewright.leaderElection" -}}
{{- $value := (include "nodewright.values" . | fromYaml).controllerManager.manager.env.leaderElection -}}
{{- if has (toString $value) (list "1" "t" "T" "true" "TRUE" "True") }}true{{ end -}}
{{- end -}}

{{/* Rejects invalid combinations of values. */}}
{{- define "nodewright.check" -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $c := $v.controllerManager -}}
{{- if eq .Release.Namespace "default" -}}
{{- fail "namespace: NodeWright cannot be installed in the default namespace; use --namespace nodewright --create-namespace" -}}
{{- end -}}
{{- range $key, $_ := $c.podLabels -}}
{{- if has $key (list "app" "control-plane" "app.kubernetes.io/name" "app.kubernetes.io/instance" "nodewright.nvidia.com/operator" "nodewright.nvidia.com/operator-fallback") -}}
{{- fail (printf "controllerManager.podLabels: the chart selects the operator's pods by %s; use another key" $key) -}}
{{- end -}}
{{- end -}}
{{- if and $c.selectors $c.nodeAffinity.matchExpressions -}}
{{- fail "controllerManager.selectors and controllerManager.nodeAffinity.matchExpressions are both set; use one of them" -}}
{{- end -}}
{{- if ge (int $c.podDisruptionBudget.minAvailable) (int $c.replicas) -}}
{{- if gt (int $c.podDisruptionBudget.minAvailable) 0 -}}
{{- fail (printf "controllerManager.podDisruptionBudget.minAvailable: %d is not less than controllerManager.replicas: %d; no pod could ever be evicted" (int $c.podDisruptionBudget.minAvailable) (int $c.replicas)) -}}
{{- end -}}
{{- end -}}
{{- if and (gt (int $c.replicas) 1) (not (include "nodewright.leaderElection" .)) -}}
{{- fail (printf "controllerManager.replicas: %d needs controllerManager.manager.env.leaderElection: \"true\"" (int $c.replicas)) -}}
{{- end -}}
{{- end -}}

{{/* The ServiceAccount of package pods; empty for the namespace's default. */}}
{{- define "nodewright.packageServiceAccount" -}}
{{- $account := (include "nodewright.values" . | fromYaml).packagePods.serviceAccount -}}
{{- $account.name | default (ternary (printf "%s-packages" (include "nodewright.fullname" .)) "" $account.create) -}}
{{- end -}}
