{{- if .Values.backup.to }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "torc.name" . }}-backup
  labels: {{- include "torc.labels" (list . "backup") | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels: {{- include "torc.selector" (list . "backup") | nindent 12 }}
        spec:
          {{- include "torc.pod" (list . "backup") | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: torc
              {{- include "torc.container" . | nindent 14 }}
              args:
                - backup
                - --from
                - {{ include "torc.name" . }}-nodes:6379
                - --password-file
                - /etc/torc/secret/password
                - --to
                - {{ .Values.backup.to | quote }}
                - --keep
                - {{ .Values.backup.keep | quote }}
              {{- with .Values.backup.credentials }}
              envFrom:
                - secretRef: {name: {{ . }}}
              {{- end }}
              resources:
                requests: {cpu: 100m, memory: 1Gi}
                limits: {memory: 1Gi}
              volumeMounts: {{- include "torc.mounts" . | nindent 16 }}
          volumes: {{- include "torc.volumes" . | nindent 12 }}
{{- end }}
