{{- if .Values.console.enabled }}
{{- $name := printf "%s-console" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "console") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "console") | nindent 4 }}
spec:
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: http, port: 8080}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "console") | nindent 4 }}
spec:
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
    spec:
      {{- include "torc.pod" (list . "console") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" . | nindent 10 }}
          args:
            - console
            - --nodes
            - {{ include "torc.name" . }}-nodes:6379
            - --bind
            - 0.0.0.0
            - --port
            - "8080"
            - --host
            - {{ prepend .Values.console.hosts $name | join "," | quote }}
            {{- with .Values.backup.to }}
            - --backups
            - {{ . | quote }}
            {{- end }}
          {{- with .Values.backup.credentials }}
          envFrom:
            - secretRef: {name: {{ . }}}
          {{- end }}
          ports:
            - {name: http, containerPort: 8080}
          readinessProbe:
            tcpSocket: {port: http}
          resources: {{- toYaml .Values.console.resources | nindent 12 }}
          volumeMounts: {{- include "torc.mounts" . | nindent 12 }}
      volumes: {{- include "torc.volumes" . | nindent 8 }}
{{- end }}
