{{- /*
Names and labels. A template for one part of the release takes (list $ "nodes").
*/}}

{{- define "torc.name" -}}
{{- ternary .Release.Name (printf "%s-torc" .Release.Name) (contains "torc" .Release.Name) | trunc 40 | trimSuffix "-" }}
{{- end }}

{{- /* The labels that all pods of the release have. */}}
{{- define "torc.release" -}}
app.kubernetes.io/name: torc
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* The labels by which a part's pods are found. */}}
{{- define "torc.selector" -}}
{{ include "torc.release" (index . 0) }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- /* An object's metadata: (list $ "nodes" NAME), and perhaps a fourth item with more labels and annotations. */}}
{{- define "torc.metadata" -}}
{{- $root := index . 0 }}
{{- $more := index (append . dict) 3 | default dict }}
{{- $labels := dict
      "app.kubernetes.io/version" $root.Chart.AppVersion
      "app.kubernetes.io/managed-by" $root.Release.Service
      "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_") }}
{{- $labels = merge (include "torc.selector" . | fromYaml) $labels ($more.labels | default dict) -}}
name: {{ index . 2 | quote }}
namespace: {{ $root.Release.Namespace | quote }}
labels: {{- merge $labels ($root.Values.commonLabels | default dict) | toYaml | nindent 2 }}
{{- with merge dict ($more.annotations | default dict) ($root.Values.commonAnnotations | default dict) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "torc.secret" -}}
{{ .Values.secret | default (include "torc.name" .) }}
{{- end }}

{{- /*
Is "true" if a job has to make the passwords. That is so where the chart cannot look into the cluster, as under
`helm template` and Argo CD: passwords that it made there would change each time. Each namespace has kube-root-ca.crt.
*/}}
{{- define "torc.passwordsByJob" -}}
{{- if not .Values.secret }}
{{- if not (lookup "v1" "ConfigMap" .Release.Namespace "kube-root-ca.crt") }}
{{- if not (lookup "v1" "Namespace" "" "kube-system") }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{- /*
Is "true" while pods of 1.2.0 may run, which cannot encrypt with the cluster password. The ConfigMap NAME-upgrade tells
the pods so, until the updater deletes it. The main ConfigMap of 1.2.0 lacks the entry peer-tls.
*/}}
{{- define "torc.upgrading" -}}
{{- $name := include "torc.name" . }}
{{- $config := lookup "v1" "ConfigMap" .Release.Namespace $name }}
{{- $unfinished := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-upgrade" $name) }}
{{- if or .Values.upgradeFrom12 $unfinished (and $config (not (hasKey $config.data "peer-tls"))) }}true{{ end }}
{{- end }}

{{- /* Is "true" while links between pods need the certificate and its CA, as those of 1.2.0 do. */}}
{{- define "torc.linksUseCa" -}}
{{- if and .Values.tls.enabled (include "torc.upgrading" .) }}true{{ end }}
{{- end }}

{{- /* The arguments with which a tool reaches the nodes. */}}
{{- define "torc.linkArgs" -}}
- --cluster-password-file=/etc/torc/secret/cluster-password
{{- if include "torc.linksUseCa" . }}
- --tls-trusted=/etc/torc/tls/ca.crt
- --tls-keys=/etc/torc/tls
- --tls-any-name
{{- end }}
{{- end }}

{{- define "torc.tlsSecret" -}}
{{- if not (or .Values.tls.secret .Values.tls.issuerRef) }}
{{- fail "tls.enabled without a certificate (expected: tls.secret, a secret with tls.crt and tls.key, or tls.issuerRef, an issuer of cert-manager)" }}
{{- end }}
{{- .Values.tls.secret | default (printf "%s-tls" (include "torc.name" .)) }}
{{- end }}

{{- /* The managers' host names, with commas between them. */}}
{{- define "torc.managerHosts" -}}
{{- $name := printf "%s-managers" (include "torc.name" .) }}
{{- range $i := until (int .Values.managers.count) }}{{ if $i }},{{ end }}{{ $name }}-{{ add1 $i }}.{{ $name }}{{ end }}
{{- end }}

{{- define "torc.managers" -}}
{{ include "torc.managerHosts" . | replace "," ":2181," }}:2181
{{- end }}

{{- define "torc.nodes" -}}
{{ add (mul .Values.nodes.shards (add1 .Values.nodes.replicas)) .Values.nodes.spares }}
{{- end }}

{{- define "torc.follows" -}}
{{- if or .Values.follow.database .Values.follow.kafka }}true{{ end }}
{{- end }}

{{- /* How a StatefulSet's pods start and are replaced. The null removes what Kubernetes has set by default. */}}
{{- define "torc.podManagement" -}}
podManagementPolicy: Parallel
{{- if .Values.updater.enabled }}
updateStrategy: {type: OnDelete, rollingUpdate: null}
{{- end }}
{{- end }}

{{- define "torc.size" -}}
shards={{ int .Values.nodes.shards }} replicas={{ int .Values.nodes.replicas }} pods={{ include "torc.nodes" . }}
{{- end }}

{{- /* A service account as {name, create, annotations}: (list VALUE DEFAULT-NAME). The value may be just a name. */}}
{{- define "torc.account" -}}
{{- $account := index . 0 | default dict }}
{{- if not (kindIs "map" $account) }}{{ $account = dict "name" (toString $account) }}{{ end }}
{{- $create := dig "create" (not (empty $account.annotations)) $account }}
{{- if and $account.annotations (not $create) }}
{{- fail "serviceAccount has annotations and create: false (expected: create: true, or annotate your own account)" }}
{{- end }}
{{- $name := $account.name | default (ternary (index . 1) "" $create) }}
{{- dict "name" $name "create" $create "annotations" $account.annotations | toYaml }}
{{- end }}

{{- define "torc.podsAccount" -}}
{{ include "torc.account" (list .Values.serviceAccount (include "torc.name" .)) }}
{{- end }}

{{- define "torc.backupAccount" -}}
{{ include "torc.account" (list .Values.backup.serviceAccount (printf "%s-backup" (include "torc.name" .))) }}
{{- end }}
