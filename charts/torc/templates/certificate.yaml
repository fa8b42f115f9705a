{{- if and .Values.tls.enabled .Values.tls.issuerRef }}
{{- $name := include "torc.name" . }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "torc.metadata" (list . "tls" $name) | nindent 2 }}
spec:
  secretName: {{ include "torc.tlsSecret" . | quote }}
  issuerRef: {{- toYaml .Values.tls.issuerRef | nindent 4 }}
  {{- with .Values.tls.duration }}
  duration: {{ . }}
  {{- end }}
  commonName: {{ $name }}
  usages: [digital signature, key encipherment, server auth, client auth]
  dnsNames:
    {{- range $service := list $name (printf "%s-nodes" $name) }}
    - {{ $service }}
    - {{ $service }}.{{ $.Release.Namespace }}
    - {{ $service }}.{{ $.Release.Namespace }}.svc
    - {{ $service }}.{{ $.Release.Namespace }}.svc.cluster.local
    {{- end }}
    - "*.{{ $name }}-nodes.{{ .Release.Namespace }}.svc"
    {{- range concat (include "torc.managerHosts" . | splitList ",") (.Values.tls.dnsNames | default list) }}
    - {{ quote . }}
    {{- end }}
{{- end }}
