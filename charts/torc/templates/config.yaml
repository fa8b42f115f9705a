apiVersion: v1
kind: ConfigMap
metadata: {{- include "torc.metadata" (list . "config" (include "torc.name" .)) | nindent 2 }}
data:
  torc.conf: |
    include /etc/torc/secret/nodes.conf
    dir /var/lib/torc
    admin-port 9121
    admin-bind 0.0.0.0
    cluster-managers {{ include "torc.managers" . }}
    {{- if .Values.tls.enabled }}
    port 0
    tls-port 6379
    tls-cert-file /etc/torc/tls/tls.crt
    tls-key-file /etc/torc/tls/tls.key
    {{- if or .Values.tls.authClients (include "torc.linksUseCa" .) }}
    tls-ca-cert-file /etc/torc/tls/ca.crt
    {{- end }}
    tls-auth-clients {{ if .Values.tls.authClients }}yes{{ else }}no{{ end }}
    {{- if include "torc.linksUseCa" . }}
    tls-replication yes
    cluster-tls-keys /etc/torc/tls
    cluster-tls-trusted /etc/torc/tls/ca.crt
    {{- end }}
    cluster-preferred-endpoint-type hostname
    {{- end }}
    {{- if .Values.users }}
    include /etc/torc/prepared/users.conf
    {{- end }}
    {{- .Values.nodes.settings | default "" | trim | nindent 4 }}
  {{- with .Values.users }}
  users: |
    {{- range $name, $user := . }}
    {{ $name }} {{ regexReplaceAll `[\r\n]+` $user.rules " " | trim }}
    {{- end }}
  {{- end }}
  # What the managers form the cluster with. As their arguments, a new size would restart them.
  forming.options: --shards {{ int .Values.nodes.shards }} --replicas {{ int .Values.nodes.replicas }}
  # For the hook of the next upgrade.
  size: {{ include "torc.size" . }}
  peer-tls: supported
  # For torc cluster, in any pod: torc cluster status @/etc/torc/config/cluster.options
  cluster.options: |
    --managers {{ include "torc.managers" . }}
    --password-file /etc/torc/secret/cluster-password
    --node-password-file /etc/torc/secret/password
    {{- if include "torc.linksUseCa" . }}
    --tls-keys /etc/torc/tls
    --tls-trusted /etc/torc/tls/ca.crt
    {{- end }}
{{- if include "torc.upgrading" . }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "torc.metadata" (list . "config" (printf "%s-upgrade" (include "torc.name" .))) | nindent 2 }}
data:
  peer-tls: prefer
{{- end }}
