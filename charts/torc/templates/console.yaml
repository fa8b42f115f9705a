{{- if .Values.console.enabled }}
{{- $name := printf "%s-console" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "console") }}
apiVersion: v1
kind: Service
metadata: {{- include "torc.metadata" (list . "console" $name .Values.console.service) | nindent 2 }}
spec:
  {{- with (.Values.console.service).type }}
  type: {{ . }}
  {{- end }}
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: http, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "torc.metadata" (list . "console" $name .Values.console) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata: {{- include "torc.podMetadata" (list . "console") | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "console") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" (list . "console") | nindent 10 }}
          args:
            - console
            - --server
            - {{ include "torc.name" . }}-nodes:6379
            - --password-file
            - /etc/torc/secret/admin-password
            - --bind
            - 0.0.0.0
            - --port
            - "8080"
            - --host
            - {{ prepend (.Values.console.hosts | default list) $name | join "," | quote }}
            {{- with .Values.backup.to }}
            - --backups
            - {{ . | quote }}
            {{- end }}
            {{- include "torc.linkArgs" . | nindent 12 }}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            tcpSocket: {port: http}
{{- end }}
