{{- if .Values.networkPolicy.enabled }}
{{- $instance := dict "app.kubernetes.io/name" "torc" "app.kubernetes.io/instance" .Release.Name }}
# Managers, nodes, proxies, console and backups of this release reach each other at all ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "torc.name" . }}
  labels: {{- include "torc.labels" (list . "network") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- toYaml $instance | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- toYaml $instance | nindent 14 }}
    {{- with .Values.networkPolicy.clients }}
    - from: {{- toYaml . | nindent 8 }}
      ports:
        - port: 6379
        - port: 8080
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from: {{- toYaml . | nindent 8 }}
      ports:
        - port: 9121
    {{- end }}
{{- end }}
