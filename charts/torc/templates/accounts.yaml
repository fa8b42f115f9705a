{{- range $part, $template := dict "pods" "torc.podsAccount" "backup" "torc.backupAccount" }}
{{- $account := include $template $ | fromYaml }}
{{- if $account.create }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "torc.metadata" (list $ $part $account.name $account) | nindent 2 }}
automountServiceAccountToken: false
{{- end }}
{{- end }}
