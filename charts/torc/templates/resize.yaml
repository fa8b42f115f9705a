{{- $name := include "torc.name" . }}
{{- $hook := dict
      "helm.sh/hook" "pre-upgrade,pre-rollback"
      "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
# Gives the managers the new size before anything else changes, and ends when no shard needs the pods that will go.
# It talks to the release as it runs now, so it reads that one's files. Argo CD also runs it before there are any.
apiVersion: batch/v1
kind: Job
metadata: {{- include "torc.metadata" (list . "resize" (printf "%s-resize" $name) (dict "annotations" $hook)) | nindent 2 }}
spec:
  backoffLimit: 1
  template:
    metadata: {{- include "torc.podMetadata" (list . "resize") | nindent 6 }}
    spec:
      {{- include "torc.placement" (list . "resize") | nindent 6 }}
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: torc
          {{- omit (include "torc.image" . | fromYaml) "command" | toYaml | nindent 10 }}
          command: [/bin/sh, -c]
          args:
            - |
              config=/etc/torc/config
              if [ ! -e $config/cluster.options ]; then
                echo "There is no cluster yet."
                exit 0
              fi
              torc cluster resize --yes --shards {{ int .Values.nodes.shards }} --replicas {{ int .Values.nodes.replicas }} \
                --keep-nodes {{ include "torc.nodes" . }} {{ if .Values.nodes.evictToShrink }}--evict {{ end }}@$config/cluster.options && exit 0
              # An upgrade that keeps the size deletes no pod for good, and may be the one that mends the managers.
              [ -e $config/size ] && read -r size < $config/size
              [ "$size" = "{{ include "torc.size" . }}" ] && echo "The size stays as it is, so the upgrade goes on."
          env:
            - {name: TORC_JAVA_OPTS, value: -Xmx128m}
            - {name: TORC_PEER_TLS, value: {{ if include "torc.upgrading" . }}prefer{{ else }}require{{ end }}}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 384Mi}
          volumeMounts:
            - {name: config, mountPath: /etc/torc/config, readOnly: true}
            - {name: secret, mountPath: /etc/torc/secret, readOnly: true}
            - {name: tls, mountPath: /etc/torc/tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: {{ $name }}, optional: true}
        - name: secret
          secret: {secretName: {{ include "torc.secret" . | quote }}, optional: true}
        - name: tls
          secret: {secretName: {{ .Values.tls.secret | default (printf "%s-tls" $name) | quote }}, optional: true}
        - name: tmp
          emptyDir: {}
