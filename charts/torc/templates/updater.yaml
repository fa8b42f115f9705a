{{- if .Values.updater.enabled }}
{{- $name := printf "%s-updater" (include "torc.name" .) }}
{{- $managers := printf "%s-managers" (include "torc.name" .) }}
{{- $nodes := printf "%s-nodes" (include "torc.name" .) }}
{{- $metadata := include "torc.metadata" (list . "updater" $name) }}
{{- $upgrade := printf "%s-upgrade" (include "torc.name" .) }}
{{- $endsUpgrade := and (include "torc.upgrading" .) (not .Values.upgradeFrom12) }}
{{- $pods := list }}
{{- range until (int .Values.managers.count) }}{{ $pods = append $pods (printf "%s-%d" $managers (add1 .)) }}{{ end }}
{{- range until (int (include "torc.nodes" .)) }}{{ $pods = append $pods (printf "%s-%d" $nodes .) }}{{ end }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- $metadata | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- $metadata | nindent 2 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $managers }}, {{ $nodes }}]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    resourceNames: {{ toJson $pods }}
    verbs: [get, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    resourceNames: {{ toJson $pods }}
    verbs: [create]
  {{- if $endsUpgrade }}
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $upgrade }}]
    verbs: [get, delete]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
# Replaces outdated managers and nodes, each only while all others are available. Each change of their StatefulSets
# makes a new pod, which gets ready when the update has ended. So `helm --wait` and Argo CD wait for that end.
apiVersion: apps/v1
kind: Deployment
metadata: {{- $metadata | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  # No deadline: the time of an update grows with the cluster.
  progressDeadlineSeconds: 2147483647
  selector:
    matchLabels: {{- include "torc.selector" (list . "updater") | nindent 6 }}
  template:
    {{- $sets := cat (include (print .Template.BasePath "/managers.yaml") .) (include (print .Template.BasePath "/nodes.yaml") .) }}
    metadata: {{- include "torc.podMetadata" (list . "updater" (dict "checksum/sets" (sha256sum $sets))) | nindent 6 }}
    spec:
      {{- include "torc.placement" (list . "updater") | nindent 6 }}
      serviceAccountName: {{ $name }}
      containers:
        - name: torc
          {{- include "torc.image" . | nindent 10 }}
          args:
            - kubernetes
            - update
            - --server=https://kubernetes.default.svc
            - --namespace={{ .Release.Namespace }}
            - --account=/etc/torc/account
            - --admin-port=9121
            - --admin-bind=0.0.0.0
            {{- if $endsUpgrade }}
            - --then-delete={{ $upgrade }}
            {{- end }}
            - {{ $managers }}
            - {{ $nodes }}
          env:
            - {name: TORC_JAVA_OPTS, value: -Xmx64m -XX:TieredStopAtLevel=1}
          ports:
            - {name: health, containerPort: 9121}
          readinessProbe:
            httpGet: {path: /health/ready, port: health}
            periodSeconds: 2
          resources:
            requests: {cpu: 20m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: account, mountPath: /etc/torc/account, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes: {{- include "torc.accountVolumes" . | nindent 8 }}
{{- end }}
