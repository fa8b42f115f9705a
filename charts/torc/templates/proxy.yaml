{{- if and .Values.tls.publicSecret (not (and .Values.tls.enabled (int .Values.proxy.count))) }}
{{- fail "tls.publicSecret is for the proxies (expected: tls.enabled, and a proxy.count above 0)" }}
{{- end }}
{{- if int .Values.proxy.count }}
{{- $name := printf "%s-proxy" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "proxy") }}
apiVersion: v1
kind: Service
metadata: {{- include "torc.metadata" (list . "proxy" (include "torc.name" .) .Values.proxy.service) | nindent 2 }}
spec:
  {{- with (.Values.proxy.service).type }}
  type: {{ . }}
  {{- end }}
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "torc.metadata" (list . "proxy" $name) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "torc.metadata" (list . "proxy" $name .Values.proxy) | nindent 2 }}
spec:
  replicas: {{ .Values.proxy.count }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata: {{- include "torc.podMetadata" (list . "proxy" (include "torc.scrape" . | fromYaml)) | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "proxy") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" (list . "proxy") | nindent 10 }}
          args:
            - proxy
            - --bind
            - '*'
            {{- if .Values.proxy.splitMulti }}
            - --split-multi
            {{- end }}
            {{- if .Values.tls.enabled }}
            - --port
            - "0"
            - --tls-port
            - "6379"
            {{- if .Values.tls.publicSecret }}
            - --tls-cert-file=/etc/torc/public-tls/tls.crt
            - --tls-key-file=/etc/torc/public-tls/tls.key
            {{- else }}
            - --tls-cert-file=/etc/torc/tls/tls.crt
            - --tls-key-file=/etc/torc/tls/tls.key
            {{- end }}
            {{- if .Values.tls.authClients }}
            - --tls-auth-clients
            - --tls-ca-cert-file=/etc/torc/tls/ca.crt
            {{- end }}
            {{- if include "torc.linksUseCa" . }}
            - --node-tls-keys=/etc/torc/tls
            - --node-tls-trusted=/etc/torc/tls/ca.crt
            - --cluster-tls-keys=/etc/torc/tls
            - --cluster-tls-trusted=/etc/torc/tls/ca.crt
            {{- end }}
            {{- else }}
            - --port
            - "6379"
            {{- end }}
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
{{- end }}
