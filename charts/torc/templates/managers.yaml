{{- $name := printf "%s-managers" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "managers") }}
apiVersion: v1
kind: Service
metadata: {{- include "torc.metadata" (list . "managers" $name) | nindent 2 }}
spec:
  clusterIP: None
  # Managers have to find each other before any of them can serve.
  publishNotReadyAddresses: true
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: managers, port: 2181}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "torc.metadata" (list . "managers" $name) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "torc.metadata" (list . "managers" $name .Values.managers) | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.managers.count }}
  # A pod's number is its manager's --id, which begins at 1.
  ordinals: {start: 1}
  # All start together, because none gets ready without a majority.
  {{- include "torc.podManagement" . | nindent 2 }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata: {{- include "torc.podMetadata" (list . "managers" (include "torc.scrape" . | fromYaml)) | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "managers") | nindent 6 }}
      containers:
        - name: torc
          {{- $fields := dict "ID" "metadata.labels['apps.kubernetes.io/pod-index']" }}
          {{- include "torc.container" (list . "managers" $fields) | nindent 10 }}
          args:
            - manager
            - --id
            - $(ID)
            - --dir
            - /var/lib/torc
            - '@/etc/torc/config/forming.options'
            - --admin-port
            - "9121"
            - --admin-bind
            - 0.0.0.0
            - --extra-passwords-file=/etc/torc/secret/cluster-password
            - '@/etc/torc/config/cluster.options'
          ports:
            - {name: managers, containerPort: 2181}
            - {name: admin, containerPort: 9121}
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 5
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.managers.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.managers.storage }}}}
