{{- $name := printf "%s-nodes" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "nodes") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "nodes") | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "nodes") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "nodes") | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ include "torc.nodes" . }}
  # All start together, because the cluster begins with all of them. Upgrades still go from one node to the next.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
      annotations:
        checksum/settings: {{ .Values.nodes.settings | sha256sum }}
        prometheus.io/scrape: "true"
        prometheus.io/port: "9121"
    spec:
      {{- include "torc.pod" (list . "nodes") | nindent 6 }}
      # For the planned failover before the node ends, and for writing what is still in memory.
      terminationGracePeriodSeconds: 180
      containers:
        - name: torc
          {{- include "torc.container" . | nindent 10 }}
          args: [server, /etc/torc/config/torc.conf, --zone, $(ZONE)]
          env:
            {{- include "torc.zone" . | nindent 12 }}
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          ports:
            - {name: redis, containerPort: 6379}
            - {name: admin, containerPort: 9121}
          # Loading may take long. A node that loads is alive, and not ready.
          startupProbe:
            httpGet: {path: /health/live, port: admin}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: admin}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              exec:
                command: [sh, -c, 'TORC_JAVA_OPTS=-Xmx64m exec torc cluster hand-over "$POD_IP:6379" --patience 90 @/etc/torc/config/cluster.options']
          resources: {{- toYaml .Values.nodes.resources | nindent 12 }}
          volumeMounts:
            {{- include "torc.mounts" . | nindent 12 }}
            - {name: data, mountPath: /var/lib/torc}
      volumes: {{- include "torc.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.nodes.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.nodes.storage }}}}
