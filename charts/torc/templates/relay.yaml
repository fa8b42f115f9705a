{{- if .Values.relay.region }}
{{- $name := printf "%s-relay" (include "torc.name" .) }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "torc.metadata" (list . "relay" $name .Values.relay) | nindent 2 }}
spec:
  replicas: {{ .Values.relay.count }}
  selector:
    matchLabels: {{- include "torc.selector" (list . "relay") | nindent 6 }}
  template:
    metadata: {{- include "torc.podMetadata" (list . "relay") | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "relay") | nindent 6 }}
      containers:
        - name: torc
          {{- include "torc.container" (list . "relay") | nindent 10 }}
          args:
            - relay
            - --region
            - {{ .Values.relay.region | quote }}
            - --kafka
            - {{ required "relay.kafka (expected: some of Kafka's brokers)" .Values.relay.kafka | quote }}
            - --server
            - {{ include "torc.name" . }}-nodes:6379
            - --password-file
            - /etc/torc/secret/password
            {{- include "torc.linkArgs" . | nindent 12 }}
            {{- range .Values.relay.args }}
            - {{ quote . }}
            {{- end }}
{{- end }}
