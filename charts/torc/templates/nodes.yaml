{{- $name := printf "%s-nodes" (include "torc.name" .) }}
{{- $selector := include "torc.selector" (list . "nodes") }}
apiVersion: v1
kind: Service
metadata: {{- include "torc.metadata" (list . "nodes" $name) | nindent 2 }}
spec:
  clusterIP: None
  selector: {{- $selector | nindent 4 }}
  ports:
    - {name: redis, port: 6379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "torc.metadata" (list . "nodes" $name) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- $selector | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "torc.metadata" (list . "nodes" $name .Values.nodes) | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ include "torc.nodes" . }}
  # All start together, because the cluster begins with all of them.
  {{- include "torc.podManagement" . | nindent 2 }}
  {{- if .Values.tls.enabled }}
  # Clients reach nodes by name. Their caches must have a new pod's address before the next pod hands over to it.
  minReadySeconds: 30
  {{- end }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    {{- $annotations := include "torc.scrape" . | fromYaml }}
    {{- $_ := set $annotations "checksum/settings" (.Values.nodes.settings | default "" | sha256sum) }}
    {{- with .Values.users }}{{ $_ := set $annotations "checksum/users" (toJson . | sha256sum) }}{{ end }}
    metadata: {{- include "torc.podMetadata" (list . "nodes" $annotations) | nindent 6 }}
    spec:
      {{- include "torc.pod" (list . "nodes") | nindent 6 }}
      # For the planned failover before the node ends, and for writing what is still in memory.
      terminationGracePeriodSeconds: 180
      containers:
        - name: torc
          {{- /* Pods get their zone's label from Kubernetes 1.35 on. Before that, ZONE is empty. */}}
          {{- $fields := dict
                "ZONE" "metadata.labels['topology.kubernetes.io/zone']"
                "MACHINE" "spec.nodeName"
                "NUMBER" "metadata.labels['apps.kubernetes.io/pod-index']"
                "POD_IP" "status.podIP"
                "POD_NAME" "metadata.name" }}
          {{- include "torc.container" (list . "nodes" $fields) | nindent 10 }}
          args:
            - server
            - /etc/torc/config/torc.conf
            - --zone
            - $(ZONE)
            - --machine
            - $(MACHINE)
            - --cluster-node-number
            - $(NUMBER)
            - --admin-password-file
            - /etc/torc/secret/admin-password
            {{- if .Values.tls.enabled }}
            - --cluster-announce-hostname
            - $(POD_NAME).{{ $name }}.{{ .Release.Namespace }}.svc
            {{- end }}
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
          # An update goes on to the next pod only when this one could take a primary's clients at full speed.
          readinessProbe:
            httpGet: {path: /health/warm, port: admin}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              exec:
                command: [sh, -c, 'TORC_JAVA_OPTS=-Xmx64m exec torc cluster hand-over "$POD_IP:6379" --patience 90 @/etc/torc/config/cluster.options']
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.nodes.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.nodes.storage }}}}
