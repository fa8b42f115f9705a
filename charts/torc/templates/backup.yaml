{{- if .Values.backup.to }}
{{- $name := printf "%s-backup" (include "torc.name" .) }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "torc.metadata" (list . "backup" $name .Values.backup) | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata: {{- include "torc.podMetadata" (list . "backup") | nindent 10 }}
        spec:
          {{- include "torc.pod" (list . "backup") | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: torc
              {{- include "torc.container" (list . "backup") | nindent 14 }}
              args:
                - backup
                - --server
                - {{ include "torc.name" . }}-nodes:6379
                - --password-file
                - /etc/torc/secret/password
                - --to
                - {{ .Values.backup.to | quote }}
                - --keep
                - {{ .Values.backup.keep | quote }}
                {{- include "torc.linkArgs" . | nindent 16 }}
{{- end }}
