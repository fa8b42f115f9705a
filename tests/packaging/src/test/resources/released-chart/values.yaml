# The settings of the chart. docs/install.md says how to begin.

# Made by `./torc package --image`, and pushed to where your cluster finds it. An empty tag is the chart's appVersion.
image:
  repository: torc
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

nodes:
  # What the cluster is formed with. Later: more nodes here, then `torc cluster add-shard`.
  shards: 3
  replicas: 1
  # Nodes beyond those. One replaces a lost replica after two minutes.
  spares: 0
  # Torc reads the container's limit and chooses maxmemory by it: 1.1 GB of 2Gi, 2.8 GB of 4Gi.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  # Room for the journal and two snapshots: about four times maxmemory.
  storage: 8Gi
  storageClass: ""
  # Lines of torc.conf, see docs/settings.md. A change restarts the nodes one after the other.
  settings: |
    appendonly yes
    save ""

managers:
  # 3, or 1 to try things. Never change it by 1: see "From one manager to three" in docs/operations.md.
  count: 3
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}
  storage: 1Gi
  storageClass: ""

# One address for clients that know no Redis Cluster. 0: none; clients then use the service of the nodes.
proxy:
  count: 2
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}

console:
  enabled: false
  # Names by which browsers reach it, beside localhost and its service's name: that of your ingress, for example.
  hosts: []
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Backups by `torc backup`, into s3://BUCKET/FOLDER.
backup:
  to: ""
  schedule: "17 3 * * *"
  keep: 14d
  # A secret whose entries become variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION, AWS_ENDPOINT_URL_S3.
  # Without one, the pod's service account has to give the rights.
  credentials: ""

# An existing secret. Without one, the chart makes passwords at random and keeps them at upgrades. Its entries:
#   password           of clients
#   cluster-password   of managers and nodes
#   nodes.conf         both as settings: requirepass, masterauth (the same) and cluster-password, each on a line
secret: ""

serviceAccount: ""

networkPolicy:
  enabled: true
  # Who may use the cache: entries of a policy's `from`. Default: all pods of this namespace.
  clients:
    - podSelector: {}
  # Who may read metrics at port 9121, which asks for no password. Example:
  #   - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
  monitoring: []

nodeSelector: {}
tolerations: []
