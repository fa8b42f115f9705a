{{- $name := printf "%s-managers" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "managers") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "managers") | nindent 4 }}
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
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "managers") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "managers") | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.managers.count }}
  # A pod's number is its manager's --id, which begins at 1.
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9121"
    spec:
      {{- include "torc.pod" (list . "managers") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" . | nindent 10 }}
          args:
            - manager
            - --id
            - $(ID)
            - --dir
            - /var/lib/torc
            - --shards
            - {{ .Values.nodes.shards | quote }}
            - --replicas
            - {{ .Values.nodes.replicas | quote }}
            - --admin-port
            - "9121"
            - --admin-bind
            - 0.0.0.0
            - '@/etc/torc/config/cluster.options'
          env:
            - name: ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
          ports:
            - {name: managers, containerPort: 2181}
            - {name: admin, containerPort: 9121}
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 5
          resources: {{- toYaml .Values.managers.resources | nindent 12 }}
          volumeMounts:
            {{- include "torc.mounts" . | nindent 12 }}
            - {name: data, mountPath: /var/lib/torc}
      volumes: {{- include "torc.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.managers.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.managers.storage }}}}
