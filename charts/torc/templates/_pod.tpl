{{- /* What the pods of all parts have in common. Each template takes (list $ "nodes"). */}}

{{- /* The values for all pods, with those of one part: its lists are added, and its other values win. */}}
{{- define "torc.podValues" -}}
{{- $all := (index . 0).Values }}
{{- $own := get $all (index . 1) | default dict }}
{{- $values := dict "priorityClassName" ($own.priorityClassName | default $all.priorityClassName) }}
{{- range list "podLabels" "podAnnotations" "nodeSelector" "affinity" }}
{{- $_ := set $values . (mergeOverwrite (get $all . | default dict | deepCopy) (get $own . | default dict)) }}
{{- end }}
{{- range list "tolerations" "topologySpreadConstraints" "extraEnv" "extraEnvFrom" "extraVolumes" "extraVolumeMounts" }}
{{- $_ := set $values . (concat (get $all . | default list) (get $own . | default list)) }}
{{- end }}
{{- toYaml $values }}
{{- end }}

{{- /* A pod's metadata. A third item has the chart's own annotations. */}}
{{- define "torc.podMetadata" -}}
{{- $values := include "torc.podValues" . | fromYaml }}
{{- $labels := merge (include "torc.selector" . | fromYaml) $values.podLabels -}}
labels: {{- merge $labels ((index . 0).Values.commonLabels | default dict) | toYaml | nindent 2 }}
{{- with merge $values.podAnnotations (index (append . dict) 2) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* The annotations by which a Prometheus without operator finds metrics. With a monitor it would read them twice. */}}
{{- define "torc.scrape" -}}
{{- if not (include "torc.isMonitored" .) }}
prometheus.io/scrape: "true"
prometheus.io/port: "9121"
{{- end }}
{{- end }}

{{- define "torc.isMonitored" -}}
{{- if or .Values.metrics.serviceMonitor.enabled .Values.metrics.podMonitor.enabled }}true{{ end }}
{{- end }}

{{- /* Who a pod is, and where it runs. */}}
{{- define "torc.placement" -}}
{{- $root := index . 0 }}
{{- $values := include "torc.podValues" . | fromYaml }}
{{- $peers := dict "matchLabels" (include "torc.selector" . | fromYaml) -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- with $root.Values.podSecurityContext }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
  {{- end }}
{{- with $root.Values.image.pullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- range $key := list "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $values $key }}
{{ dict $key . | toYaml }}
{{- end }}
{{- end }}
{{- /*
Pods of a part avoid each other's machines and zones. Spread constraints cannot say that: the scheduler ignores all of
them on machines that lack the label of one, and many clusters have no zone labels.
*/}}
{{- $preferred := "preferredDuringSchedulingIgnoredDuringExecution" }}
{{- $apart := $values.affinity.podAntiAffinity | default dict }}
{{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
{{- $term := dict "weight" 100 "podAffinityTerm" (dict "topologyKey" . "labelSelector" $peers) }}
{{- $_ := set $apart $preferred (append (get $apart $preferred | default list) $term) }}
{{- end }}
affinity: {{- set $values.affinity "podAntiAffinity" $apart | toYaml | nindent 2 }}
topologySpreadConstraints:
  {{- $machines := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway" }}
  {{- range $values.topologySpreadConstraints | default (list $machines) }}
  - {{ set . "labelSelector" (.labelSelector | default $peers) | toYaml | indent 4 | trim }}
  {{- end }}
{{- end }}

{{- /* A pod's spec without its container. */}}
{{- define "torc.pod" -}}
{{- $root := index . 0 }}
{{- $part := index . 1 }}
{{- $tls := $root.Values.tls.enabled }}
{{- $users := ternary ($root.Values.users | default dict) dict (eq $part "nodes") }}
{{- include "torc.placement" . }}
{{- $account := (include "torc.podsAccount" $root | fromYaml).name }}
{{- if has $part (list "backup" "console") }}
{{- $account = (include "torc.backupAccount" $root | fromYaml).name | default $account }}
{{- end }}
{{- with $account }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- if $users }}
initContainers:
  - name: prepare
    {{- include "torc.image" $root | nindent 4 }}
    args:
      - kubernetes
      - prepare
      - --to=/etc/torc/prepared
      - --users=/etc/torc/config/users
      - --secrets=/etc/torc/users
    resources: {{- include "torc.resources" . | nindent 6 }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: prepared, mountPath: /etc/torc/prepared}
      - {name: config, mountPath: /etc/torc/config, readOnly: true}
      - {name: users, mountPath: /etc/torc/users, readOnly: true}
{{- end }}
volumes:
  - name: config
    configMap: {name: {{ include "torc.name" $root }}}
  - name: upgrade
    configMap: {name: {{ include "torc.name" $root }}-upgrade, optional: true}
  - name: secret
    secret:
      secretName: {{ include "torc.secret" $root | quote }}
      {{- if include "torc.passwordsByJob" $root }}
      # A pod starts only when the entries that it names exist.
      items:
        {{- range list "password" "admin-password" "cluster-password" "nodes.conf" }}
        - {key: {{ . }}, path: {{ . }}}
        {{- end }}
      {{- end }}
  - name: tmp
    emptyDir: {}
  {{- if $users }}
  - name: prepared
    emptyDir: {medium: Memory}
  {{- end }}
  {{- if $tls }}
  - name: tls
    secret: {secretName: {{ include "torc.tlsSecret" $root | quote }}}
  {{- end }}
  {{- if and $root.Values.tls.publicSecret (eq $part "proxy") }}
  - name: public-tls
    secret: {secretName: {{ quote $root.Values.tls.publicSecret }}}
  {{- end }}
  {{- with $users }}
  - name: users
    projected:
      sources:
        {{- range $name, $user := . }}
        - secret:
            name: {{ quote $user.secret }}
            items: [{key: {{ $user.key | default "password" | quote }}, path: {{ quote $name }}}]
        {{- end }}
  {{- end }}
  {{- with (include "torc.podValues" . | fromYaml).extraVolumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- /* The volumes of a pod that talks to the API server. Takes $. */}}
{{- define "torc.accountVolumes" -}}
- name: account
  projected:
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 600}
      - configMap: {name: kube-root-ca.crt}
- name: tmp
  emptyDir: {}
{{- end }}

{{- /* What every container runs, and with which rights. Takes $. */}}
{{- define "torc.image" -}}
{{- $image := .Values.image -}}
image: "{{ $image.repository }}:{{ $image.tag | default .Chart.AppVersion }}{{ with $image.digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ $image.pullPolicy }}
command: [torc]
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "torc.resources" -}}
{{- $own := get (index . 0).Values (index . 1) | default dict }}
{{- if and (eq (index . 1) "backup") (not $own.resources) -}}
requests: {cpu: 100m, memory: 1Gi}
limits: {memory: 1Gi}
{{- else }}
{{- $own.resources | default dict | toYaml }}
{{- end }}
{{- end }}

{{- /* A part's container without its arguments, ports and probes. A third item maps variables to fields of the pod. */}}
{{- define "torc.container" -}}
{{- $root := index . 0 }}
{{- $part := index . 1 }}
{{- $values := include "torc.podValues" . | fromYaml }}
{{- /* Without that file, every link to another pod requires TLS. */}}
{{- $env := list (dict "name" "TORC_PEER_TLS" "value" "/etc/torc/upgrade/peer-tls") }}
{{- range $name, $field := index (append . dict) 2 }}
{{- $env = append $env (dict "name" $name "valueFrom" (dict "fieldRef" (dict "fieldPath" $field))) }}
{{- end }}
{{- /* Without a limit, the JVM would count all cores of the machine. Kubernetes rounds the request up. */}}
{{- $resources := include "torc.resources" . | fromYaml }}
{{- if and (has $part (list "nodes" "proxy")) ($resources.requests).cpu (not ($resources.limits).cpu) }}
{{- $request := dict "resourceFieldRef" (dict "resource" "requests.cpu" "divisor" "1") }}
{{- $env = append $env (dict "name" "TORC_CORES" "valueFrom" $request) }}
{{- end }}
{{- $envFrom := $values.extraEnvFrom | default list }}
{{- if and (has $part (list "backup" "console")) $root.Values.backup.credentials }}
{{- $envFrom = prepend $envFrom (dict "secretRef" (dict "name" (toString $root.Values.backup.credentials))) }}
{{- end }}
{{- include "torc.image" $root }}
{{- with concat $env ($values.extraEnv | default list) }}
env: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $envFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
resources: {{- include "torc.resources" . | nindent 2 }}
volumeMounts:
  - {name: config, mountPath: /etc/torc/config, readOnly: true}
  - {name: upgrade, mountPath: /etc/torc/upgrade, readOnly: true}
  - {name: secret, mountPath: /etc/torc/secret, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- if has $part (list "nodes" "managers") }}
  - {name: data, mountPath: /var/lib/torc}
  {{- end }}
  {{- if $root.Values.tls.enabled }}
  - {name: tls, mountPath: /etc/torc/tls, readOnly: true}
  {{- end }}
  {{- if and $root.Values.tls.publicSecret (eq $part "proxy") }}
  - {name: public-tls, mountPath: /etc/torc/public-tls, readOnly: true}
  {{- end }}
  {{- if and $root.Values.users (eq $part "nodes") }}
  - {name: prepared, mountPath: /etc/torc/prepared, readOnly: true}
  {{- end }}
  {{- with $values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
