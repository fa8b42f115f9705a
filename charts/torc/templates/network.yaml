{{- if .Values.networkPolicy.enabled }}
{{- $instance := include "torc.release" . | fromYaml }}
# Managers, nodes, proxies, console and backups of this release reach each other at all ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "torc.metadata" (list . "network" (include "torc.name" .)) | nindent 2 }}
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
    {{- else }}
    {{- if include "torc.isMonitored" . }}
    - from:
        - namespaceSelector: {}
          podSelector:
            matchLabels: {app.kubernetes.io/name: prometheus}
      ports:
        - port: 9121
    {{- end }}
    {{- end }}
{{- end }}
