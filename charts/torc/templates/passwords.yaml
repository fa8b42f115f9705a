{{- if not .Values.secret }}
{{- $secret := include "torc.name" . }}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" }}
# The managers' volumes can be read only with these passwords, so the secret outlives the release as they do.
apiVersion: v1
kind: Secret
metadata: {{- include "torc.metadata" (list . "config" $secret (dict "annotations" $kept)) | nindent 2 }}
type: Opaque
{{- if not (include "torc.passwordsByJob" .) }}
{{- $old := (lookup "v1" "Secret" .Release.Namespace $secret).data | default dict }}
{{- $password := get $old "password" | b64dec | trimSuffix "\n" | default (randAlphaNum 32) }}
{{- $cluster := get $old "cluster-password" | b64dec | trimSuffix "\n" | default (randAlphaNum 32) }}
{{- $admin := get $old "admin-password" | b64dec | trimSuffix "\n" | default (randAlphaNum 32) }}
stringData:
  password: {{ quote $password }}
  admin-password: {{ quote $admin }}
  cluster-password: {{ quote $cluster }}
  nodes.conf: |
    requirepass {{ quote $password }}
    masterauth {{ quote $password }}
    cluster-password {{ splitList "\n" $cluster | first | quote }}
{{- else }}
{{- $name := printf "%s-passwords" $secret }}
{{- $metadata := include "torc.metadata" (list . "passwords" $name) }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- $metadata | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- $metadata | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $secret }}]
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
{{- $pod := include "torc.passwordsPod" . }}
# Fills the secret if it is empty. A job's pod cannot be changed, so another pod makes a job of another name.
apiVersion: batch/v1
kind: Job
metadata: {{- include "torc.metadata" (list . "passwords" (printf "%s-%.6s" $name (sha256sum $pod))) | nindent 2 }}
spec:
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- end }}

{{- define "torc.passwordsPod" -}}
{{- $secret := include "torc.name" . -}}
metadata: {{- include "torc.podMetadata" (list . "passwords") | nindent 2 }}
spec:
  {{- include "torc.placement" (list . "passwords") | nindent 2 }}
  serviceAccountName: {{ $secret }}-passwords
  restartPolicy: OnFailure
  containers:
    - name: torc
      {{- include "torc.image" . | nindent 6 }}
      args:
        - kubernetes
        - passwords
        - --secret=https://kubernetes.default.svc/api/v1/namespaces/{{ .Release.Namespace }}/secrets/{{ $secret }}
        - --account=/etc/torc/account
      resources:
        requests: {cpu: 100m, memory: 256Mi}
        limits: {memory: 256Mi}
      volumeMounts:
        - {name: account, mountPath: /etc/torc/account, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes: {{- include "torc.accountVolumes" . | nindent 4 }}
{{- end }}
