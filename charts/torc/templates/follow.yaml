{{- if include "torc.follows" . }}
{{- $follow := .Values.follow }}
{{- $name := printf "%s-follow" (include "torc.name" .) }}
{{- if and $follow.kafka (not $follow.database) (or $follow.password.secret $follow.ca.secret) }}
{{- fail "follow.password and follow.ca are for follow.database (expected: Kafka's login and TLS in its properties)" }}
{{- end }}
{{- if and $follow.database $follow.kafka }}
{{- fail "follow.database and follow.kafka (expected: one of them)" }}
{{- end }}
{{- if not $follow.rules }}
{{- fail "follow.rules is empty (expected: the keys and tags of each table, as `torc follow init` proposes them)" }}
{{- end }}
{{- $rules := ternary $follow.rules (toYaml $follow.rules) (kindIs "string" $follow.rules) }}
{{- $database := $follow.database }}
{{- if and $database $follow.ca.secret }}
{{- $mode := ternary "" "sslmode=verify-full&" (contains "sslmode=" $database) }}
{{- $database = printf "%s%s%ssslrootcert=/etc/torc/follow/ca.crt" $database (ternary "&" "?" (contains "?" $database)) $mode }}
{{- end }}
{{- $annotations := merge (dict "checksum/rules" (sha256sum $rules)) (include "torc.scrape" . | fromYaml) }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "torc.metadata" (list . "follow" $name) | nindent 2 }}
data:
  rules.yml: {{ quote $rules }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "torc.metadata" (list . "follow" $name $follow) | nindent 2 }}
spec:
  replicas: {{ $follow.count }}
  # A follower whose checks fail ends soon after its start. It must not replace one that works.
  minReadySeconds: 30
  selector:
    matchLabels: {{- include "torc.selector" (list . "follow") | nindent 6 }}
  template:
    metadata: {{- include "torc.podMetadata" (list . "follow" $annotations) | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "follow") | nindent 6 }}
        - name: follow
          projected:
            sources:
              - configMap: {name: {{ $name }}}
              {{- with $follow.password.secret }}
              - secret:
                  name: {{ quote . }}
                  items: [{key: {{ $follow.password.key | default "password" | quote }}, path: password}]
              {{- end }}
              {{- with $follow.ca.secret }}
              - secret:
                  name: {{ quote . }}
                  items: [{key: {{ $follow.ca.key | default "ca.crt" | quote }}, path: ca.crt}]
              {{- end }}
      containers:
        - name: torc
          {{- include "torc.container" (list . "follow") | nindent 10 }}
            - {name: follow, mountPath: /etc/torc/follow, readOnly: true}
          args:
            - follow
            {{- if $database }}
            - {{ printf "--database=%s" $database | quote }}
            {{- else }}
            - {{ printf "--kafka=%s" $follow.kafka | quote }}
            - {{ required "follow.topicPrefix (expected: Debezium's topic.prefix)" $follow.topicPrefix | printf "--topic-prefix=%s" | quote }}
            {{- end }}
            {{- if $follow.password.secret }}
            - --database-password-file=/etc/torc/follow/password
            {{- end }}
            {{- with $follow.name }}
            - {{ printf "--name=%s" . | quote }}
            {{- end }}
            - --metrics=0.0.0.0:9121
            - --server={{ include "torc.name" . }}-nodes:6379
            - --password-file=/etc/torc/secret/password
            {{- include "torc.linkArgs" . | nindent 12 }}
            {{- range $follow.args }}
            - {{ quote . }}
            {{- end }}
            - /etc/torc/follow/rules.yml
          ports:
            - {name: admin, containerPort: 9121}
          livenessProbe:
            httpGet: {path: /health/live, port: admin}
            initialDelaySeconds: 30
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
{{- end }}
