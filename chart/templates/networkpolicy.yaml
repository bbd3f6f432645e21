apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "nodewright.fullname" . }}-controller-manager-allow-all
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "nodewright.labels" (dict "context" . "component" "manager") | nindent 4 }}
spec:
  # Keeps webhooks, probes, metrics and API access working in a default-deny namespace.
  podSelector:
    matchLabels:
      {{- include "nodewright.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - {}
  egress:
    - {}
