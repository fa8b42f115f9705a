{{- define "torc.name" -}}
{{- if contains "torc" .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{ else }}{{ printf "%s-torc" .Release.Name | trunc 40 | trimSuffix "-" }}{{ end }}
{{- end }}

{{- /* The labels by which a part's pods are found: (list $ "nodes") */}}
{{- define "torc.selector" -}}
app.kubernetes.io/name: torc
app.kubernetes.io/instance: {{ (index . 0).Release.Name }}
app.kubernetes.io/component: {{ index . 1 }}
{{- end }}

{{- define "torc.labels" -}}
{{ include "torc.selector" . }}
app.kubernetes.io/version: {{ (index . 0).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (index . 0).Release.Service }}
helm.sh/chart: {{ (index . 0).Chart.Name }}-{{ (index . 0).Chart.Version }}
{{- end }}

{{- define "torc.secret" -}}
{{ .Values.secret | default (include "torc.name" .) }}
{{- end }}

{{- define "torc.managers" -}}
{{- $name := include "torc.name" . }}
{{- range $i := untilStep 1 (int (add1 .Values.managers.count)) 1 }}{{ if gt $i 1 }},{{ end }}{{ $name }}-managers-{{ $i }}.{{ $name }}-managers:2181{{ end }}
{{- end }}

{{- define "torc.nodes" -}}
{{ add (mul .Values.nodes.shards (add1 .Values.nodes.replicas)) .Values.nodes.spares }}
{{- end }}

{{- /* What all pods have in common: (list $ "nodes" spread-over-zones) */}}
{{- define "torc.pod" -}}
{{- $root := index . 0 }}
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $root.Values.serviceAccount }}
serviceAccountName: {{ . }}
{{- end }}
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with $root.Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $root.Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
topologySpreadConstraints:
  {{- range $key := list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - maxSkew: 1
    topologyKey: {{ $key }}
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- include "torc.selector" (list $root (index $ 1)) | nindent 8 }}
  {{- end }}
{{- end }}

{{- define "torc.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
command: [torc]
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "torc.mounts" -}}
- {name: config, mountPath: /etc/torc/config, readOnly: true}
- {name: secret, mountPath: /etc/torc/secret, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- end }}

{{- define "torc.volumes" -}}
- name: config
  configMap: {name: {{ include "torc.name" . }}}
- name: secret
  secret: {secretName: {{ include "torc.secret" . }}}
- name: tmp
  emptyDir: {}
{{- end }}

{{- /* Kubernetes gives pods the label of their zone from 1.35 on. Before that it is empty, and replicas go to other hosts only. */}}
{{- define "torc.zone" -}}
- name: ZONE
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
{{- end }}
