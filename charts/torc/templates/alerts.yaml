{{- if .Values.metrics.prometheusRule.enabled }}
{{- if not (include "torc.isMonitored" .) }}
{{- fail "metrics.prometheusRule without a monitor (expected: also metrics.podMonitor.enabled or metrics.serviceMonitor.enabled, whose jobs the alerts watch)" }}
{{- end }}
{{- $settings := .Values.metrics.prometheusRule }}
{{- $job := printf "%s/%s" .Release.Namespace (include "torc.name" .) }}
{{- $groups := (.Files.Get "files/prometheus-rules.yml" | fromYaml).groups }}

{{- /* Every metric in the rules gets a selector for this release's jobs, so that releases do not report each other. */}}
{{- $own := printf "job=~\"%s-(nodes|managers|proxy|follow)\"" $job }}
{{- range $groups }}
{{- range .rules }}
{{- $expr := regexReplaceAll `\b(up|(?:redis|torc)[_:][\w:]+)\b` .expr (printf "${1}{%s}" $own) }}
{{- $_ := set . "expr" (replace "}{" ", " $expr) }}
{{- end }}
{{- end }}

{{- /* Prometheus does not find a pod that has no machine. Only the chart knows how many there should be. */}}
{{- $missing := list }}
{{- $wanted := dict "nodes" (include "torc.nodes" .) "managers" .Values.managers.count "proxy" .Values.proxy.count }}
{{- if include "torc.follows" . }}{{ $_ := set $wanted "follow" .Values.follow.count }}{{ end }}
{{- range $part, $count := $wanted }}
{{- $up := printf "up{job=\"%s-%s\"}" $job $part }}
{{- $missing = append $missing (printf "%d - (count by (job) (%s) or 0 * absent(%s)) > 0" (int $count) $up $up) }}
{{- end }}
{{- $rule := dict "alert" "TorcPodsMissing" "expr" (join "\nor " $missing) "for" "10m" }}
{{- $_ := set $rule "labels" (dict "severity" "warning") }}
{{- $_ := set $rule "annotations" (dict "summary" "{{ $labels.job }} lacks {{ $value }} of its pods") }}
{{- $groups = append $groups (dict "name" "torc-pods" "rules" (list $rule)) }}

{{- $disabled := $settings.disabled | default list }}
{{- if not (int .Values.nodes.replicas) }}{{ $disabled = append $disabled "TorcShardWithoutReplica" }}{{ end }}
{{- $alerts := list }}
{{- range $groups }}
{{- $rules := list }}
{{- range .rules }}
{{- if .alert }}
{{- $alerts = append $alerts .alert }}
{{- $_ := mergeOverwrite .labels (dict "namespace" $.Release.Namespace) ($settings.alertLabels | default dict) }}
{{- end }}
{{- if not (has .alert $disabled) }}{{ $rules = append $rules . }}{{ end }}
{{- end }}
{{- $_ := set . "rules" $rules }}
{{- end }}
{{- range $disabled }}
{{- if not (has . $alerts) }}
{{- fail (printf "metrics.prometheusRule.disabled, %s (expected: one of %s)" . (join ", " $alerts)) }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "torc.metadata" (list . "metrics" (include "torc.name" .) $settings) | nindent 2 }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
