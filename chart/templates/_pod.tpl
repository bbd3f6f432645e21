{{/* The operator's pod template. Takes a list of context and the label that tells its owner's pods apart. */}}
{{- define "nodewright.pod" -}}
{{- $label := last . -}}
{{- with first . -}}
{{- $v := include "nodewright.values" . | fromYaml -}}
{{- $m := $v.controllerManager.manager -}}
{{- $fullname := include "nodewright.fullname" . -}}
{{- $metricsOff := eq (toString $m.env.metricsPort) "0" -}}
{{- $probes := include "nodewright.port" (dict "address" $m.env.probePort "key" "probePort") | int -}}
metadata:
  annotations:
    {{- toYaml (merge (dict) $v.controllerManager.podAnnotations (dict "kubectl.kubernetes.io/default-container" "manager")) | nindent 4 }}
  labels:
    {{- include "nodewright.selectorLabels" . | nindent 4 }}
    app: {{ $fullname | quote }}
    {{ $label }}: "true"
    {{- with $v.controllerManager.podLabels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ $fullname }}-controller-manager
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 10
  {{- if $v.useHostNetwork }}
  hostNetwork: true
  dnsPolicy: ClusterFirstWithHostNet
  {{- end }}
  {{- include "nodewright.pullSecrets" . | nindent 2 }}
  securityContext:
    {{- include "nodewright.podSecurityContext" . | nindent 4 }}
  {{- include "nodewright.placement" . | nindent 2 }}
  affinity:
    nodeAffinity:
      {{- include "nodewright.nodeAffinity" . | nindent 6 }}
    podAntiAffinity:
      {{- if $v.useHostNetwork }}
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: {{ $fullname | quote }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app: {{ $fullname | quote }}
      {{- end }}
  containers:
    - name: manager
      image: {{ include "nodewright.image" (dict "image" $m.image "tag" .Chart.AppVersion "key" "controllerManager.manager.image") | quote }}
      imagePullPolicy: {{ $m.image.pullPolicy }}
      env:
        {{- include "nodewright.env" . | nindent 8 }}
      ports:
        {{- if not $metricsOff }}
        - name: https
          containerPort: {{ include "nodewright.port" (dict "address" $m.env.metricsPort "key" "metricsPort") }}
          protocol: TCP
        {{- end }}
        {{- if $v.webhook.enable }}
        - name: webhook-server
          containerPort: 9443
          protocol: TCP
        {{- end }}
        - name: probes
          containerPort: {{ $probes }}
          protocol: TCP
      startupProbe:
        httpGet:
          path: /healthz
          port: {{ $probes }}
        periodSeconds: 2
        failureThreshold: 60
      livenessProbe:
        httpGet:
          path: /healthz
          port: {{ $probes }}
        initialDelaySeconds: 15
        periodSeconds: 20
        timeoutSeconds: 5
      readinessProbe:
        httpGet:
          path: /readyz
          port: {{ $probes }}
        initialDelaySeconds: 5
        # A restarted kubelet can take the pod out of the webhooks' Service until the next probe.
        periodSeconds: 5
        timeoutSeconds: 3
        failureThreshold: 8
      resources:
        {{- include "nodewright.resources" . | nindent 8 }}
      {{- with $m.containerSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: token
          mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          readOnly: true
        {{- if $m.env.prometheusSecret }}
        - name: prometheus
          mountPath: /var/run/secrets/prometheus
          readOnly: true
        {{- end }}
        {{- if $m.env.alertmanagerSecret }}
        - name: alertmanager
          mountPath: /var/run/secrets/alertmanager
          readOnly: true
        {{- end }}
        {{- range $index, $receiver := $v.notifications }}
        - name: notifications-{{ $index }}
          mountPath: /var/run/secrets/notifications/{{ $receiver.secret }}
          readOnly: true
        {{- end }}
  volumes:
    {{- /* Optional, so that a missing Secret cannot keep the operator from starting. */}}
    {{- with $m.env.alertmanagerSecret }}
    - name: alertmanager
      secret:
        secretName: {{ . | quote }}
        optional: true
    {{- end }}
    {{- range $index, $receiver := $v.notifications }}
    - name: notifications-{{ $index }}
      secret:
        secretName: {{ $receiver.secret | quote }}
        optional: true
    {{- end }}
    {{- with $m.env.prometheusSecret }}
    - name: prometheus
      secret:
        secretName: {{ . | quote }}
    {{- end }}
    - name: tmp
      emptyDir: {}
    - name: token
      projected:
        defaultMode: 0444
        sources:
          - serviceAccountToken:
              path: token
              expirationSeconds: 3607
          - configMap:
              name: kube-root-ca.crt
              items:
                - key: ca.crt
                  path: ca.crt
          - downwardAPI:
              items:
                - path: namespace
                  fieldRef:
                    fieldPath: metadata.namespace
{{- end -}}
{{- end -}}
