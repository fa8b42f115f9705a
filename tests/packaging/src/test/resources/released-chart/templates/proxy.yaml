{{- if .Values.proxy.count }}
{{- $name := printf "%s-proxy" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "proxy") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "torc.name" . }}
  labels: {{- include "torc.labels" (list . "proxy") | nindent 4 }}
spec:
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "proxy") | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels: {{- include "torc.labels" (list . "proxy") | nindent 4 }}
spec:
  replicas: {{ .Values.proxy.count }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $selector | nindent 8 }}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9121"
    spec:
      {{- include "torc.pod" (list . "proxy") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" . | nindent 10 }}
          args:
            - proxy
            - --bind
            - '*'
            - --port
            - "6379"
            - --admin-port
            - "9121"
            - --cluster-managers
            - {{ include "torc.managers" . }}
            - --cluster-password-file
            - /etc/torc/secret/cluster-password
            - --node-password-file
            - /etc/torc/secret/password
            - --password-file
            - /etc/torc/secret/password
          ports:
            - {name: redis, containerPort: 6379}
            - {name: admin, containerPort: 9121}
          livenessProbe:
            httpGet: {path: /health/live, port: admin}
            initialDelaySeconds: 30
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 2
          lifecycle:
            preStop:
              # Until no new client is sent here. Then SIGTERM lets clients finish what they have asked for.
              exec: {command: [sleep, "5"]}
          resources: {{- toYaml .Values.proxy.resources | nindent 12 }}
          volumeMounts: {{- include "torc.mounts" . | nindent 12 }}
      volumes: {{- include "torc.volumes" . | nindent 8 }}
{{- end }}
