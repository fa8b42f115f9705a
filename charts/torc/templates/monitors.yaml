{{- $name := include "torc.name" . }}
{{- $metrics := .Values.metrics }}
{{- if and $metrics.serviceMonitor.enabled $metrics.podMonitor.enabled }}
{{- fail "metrics.serviceMonitor and metrics.podMonitor (expected: one of them, or Prometheus reads each pod twice)" }}
{{- end }}
{{- if $metrics.serviceMonitor.enabled }}
# The admin ports have a service of their own, because the clients' services may be open to the outside.
apiVersion: v1
kind: Service
metadata: {{- include "torc.metadata" (list . "metrics" (printf "%s-metrics" $name)) | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "torc.release" . | nindent 4 }}
  ports:
    - {name: admin, port: 9121, targetPort: admin}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "torc.metadata" (list . "metrics" $name $metrics.serviceMonitor) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "torc.selector" (list . "metrics") | nindent 6 }}
  endpoints: {{- include "torc.endpoints" (list . $metrics.serviceMonitor) | nindent 4 }}
{{- else if $metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- include "torc.metadata" (list . "metrics" $name $metrics.podMonitor) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "torc.release" . | nindent 6 }}
  podMetricsEndpoints: {{- include "torc.endpoints" (list . $metrics.podMonitor) | nindent 4 }}
{{- end }}

{{- /* Each part is a job, NAMESPACE/NAME-PART. An instance is a pod's name, which stays when its address changes. */}}
{{- define "torc.endpoints" -}}
{{- $root := index . 0 }}
{{- $monitor := index . 1 -}}
- port: admin
  {{- with $monitor.interval }}
  interval: {{ . }}
  {{- end }}
  relabelings:
    - action: replace
      sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
      targetLabel: job
      replacement: {{ $root.Release.Namespace }}/{{ include "torc.name" $root }}-$1
    - action: replace
      sourceLabels: [__meta_kubernetes_pod_name]
      targetLabel: instance
    {{- with $monitor.relabelings }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with $monitor.metricRelabelings }}
  metricRelabelings: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
