apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "torc.name" . }}
  labels: {{- include "torc.labels" (list . "config") | nindent 4 }}
data:
  torc.conf: |
    include /etc/torc/secret/nodes.conf
    dir /var/lib/torc
    admin-port 9121
    admin-bind 0.0.0.0
    cluster-managers {{ include "torc.managers" . }}
    {{- .Values.nodes.settings | trim | nindent 4 }}
  # For torc cluster, in any pod: torc cluster status @/etc/torc/config/cluster.options
  cluster.options: |
    --managers {{ include "torc.managers" . }}
    --password-file /etc/torc/secret/cluster-password
    --node-password-file /etc/torc/secret/password
{{- if not .Values.secret }}
{{- $old := (lookup "v1" "Secret" .Release.Namespace (include "torc.name" .)).data | default dict }}
{{- $password := get $old "password" | b64dec | default (randAlphaNum 32) }}
{{- $cluster := get $old "cluster-password" | b64dec | default (randAlphaNum 32) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "torc.name" . }}
  labels: {{- include "torc.labels" (list . "config") | nindent 4 }}
stringData:
  password: {{ $password }}
  cluster-password: {{ $cluster }}
  nodes.conf: |
    requirepass {{ $password }}
    masterauth {{ $password }}
    cluster-password {{ $cluster }}
{{- end }}
