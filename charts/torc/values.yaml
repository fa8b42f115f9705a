# The settings of the chart. docs/kubernetes.md says how to begin. values.schema.json refuses names that are not here.

# Made by `./torc package --image`, and pushed to where your cluster finds it. An empty tag is the chart's appVersion.
image:
  repository: torc
  tag: ""
  # sha256:..., to pin the image.
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

nodes:
  # The cluster grows and shrinks to these numbers while it serves: see "Size" in docs/kubernetes.md.
  shards: 3
  replicas: 1
  # Nodes beyond those. One replaces a lost replica after two minutes.
  spares: 0
  # Whether fewer shards are accepted although the data does not fit into them. Keys are evicted then.
  evictToShrink: false
  # Torc reads the container's limit and chooses maxmemory by it: 1.1 GB of 2Gi, 2.8 GB of 4Gi.
  # It starts an event loop for each core of the limit on cpu, or without one, of the request.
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
  # 3, or 1 to try things. Never change it by 1: see "From one manager to three" in docs/separate-services.md.
  count: 3
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}
  storage: 1Gi
  storageClass: ""

# Replaces managers and nodes after a change, each only while all others are available: see "Upgrades" in
# docs/kubernetes.md. It needs a role for these pods. Without it, Kubernetes replaces a pod even if another one is down.
updater:
  enabled: true

# Where the chart cannot look into the cluster, as under Argo CD: true until all pods of 1.2.0 have been replaced.
upgradeFrom12: false

# One address for clients that know no Redis Cluster. 0: none; clients then use the service of the nodes.
proxy:
  count: 2
  # Splits MULTI on keys of several hash slots instead of refusing it: see "Frameworks" in docs/proxy.md.
  splitMulti: false
  # Takes type, labels and annotations. So does console.service.
  service: {}
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}

console:
  enabled: false
  # Names by which browsers reach it, beside localhost and its service's name: that of your ingress, for example.
  hosts: []
  service: {}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Relays keep this cluster in step with other regions: see "Regions" in docs/kubernetes.md. No region: no relays.
relay:
  region: ""
  # Some of Kafka's brokers, separated by commas.
  kafka: ""
  count: 2
  # More options of `torc relay`, such as --prefix=staging. or --kafka-config=FILE.
  args: []
  resources:
    requests: {cpu: 200m, memory: 1536Mi}
    limits: {memory: 1536Mi}

# Followers invalidate the keys of rows that change: see "A database" in docs/kubernetes.md. They run if `database` or
# `kafka` is set.
follow:
  # postgresql://USER@HOST:5432/DATABASE or mysql://USER@HOST:3306/DATABASE, without the password.
  database: ""
  # Existing secrets with that user's password, and with the authority of the database's certificate.
  password: {secret: "", key: password}
  ca: {secret: "", key: ca.crt}
  # Or Debezium's events: some of Kafka's brokers, separated by commas, and Debezium's topic.prefix.
  kafka: ""
  topicPrefix: ""
  # NAME of the source database:NAME, if it is not the database's own.
  name: ""
  # The keys and tags of each table, as YAML or as its text. A change restarts the followers.
  rules:
  # One works, and the others stand by.
  count: 2
  # More options of `torc follow`, such as --standby=URL or --kafka-config=FILE.
  args: []
  resources:
    requests: {cpu: 200m, memory: 1Gi}
    limits: {memory: 1Gi}

# Backups by `torc backup`, into s3://BUCKET/FOLDER.
backup:
  to: ""
  schedule: "17 3 * * *"
  keep: 14d
  # A secret whose entries become variables: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION, AWS_ENDPOINT_URL_S3.
  # Without one, the pod's service account has to give the rights.
  credentials: ""
  # An account for the backups and the console alone, written like serviceAccount below. Example:
  #   serviceAccount: {annotations: {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/backups"}}
  serviceAccount:
  # Empty: 100m of a processor and 1Gi of memory.
  resources: {}

# An existing secret. Without one, the chart makes passwords at random, once, and never deletes them. Its entries:
#   password           of applications
#   admin-password     of the console and administrative commands
#   cluster-password   of managers and nodes, which also derive their TLS key from it. Make it long and random
#   nodes.conf         three settings, each on a line: requirepass and masterauth (both the password), cluster-password
secret: ""

# Users beside the default one. Each has rules as for ACL SETUSER, and an existing secret with its password. Example:
#   shop: {rules: "~shop:* &shop:* +@all -@dangerous", secret: shop-cache, key: password}
users: {}

# TLS for clients, at the same ports. Links between pods always use TLS. Metrics and the console's page stay plain HTTP.
tls:
  enabled: false
  # An existing secret with tls.crt and tls.key, from any CA. docs/kubernetes.md lists the names that it must have.
  secret: ""
  # Or an issuer of cert-manager, which then makes that secret. Example: {kind: ClusterIssuer, name: internal}
  issuerRef: {}
  # For that issuer: more names, such as a load balancer's, and how long a certificate lasts, such as 8760h.
  dnsNames: []
  duration: ""
  # Whether clients must show a certificate of the authority in that secret's ca.crt.
  authClients: false
  # A secret with tls.crt and tls.key from any CA, which the proxies show to applications instead.
  publicSecret: ""

# The pods' service account: the name of an existing one, or {create, name, annotations}. With annotations, or with
# create: true, the chart makes it.
serviceAccount:

# For the Prometheus operator. Choose one monitor. `labels` are those by which your Prometheus selects such objects.
metrics:
  podMonitor:
    enabled: false
    labels: {}
    interval: ""
    relabelings: []
    metricRelabelings: []
  serviceMonitor:
    enabled: false
    labels: {}
    interval: ""
    relabelings: []
    metricRelabelings: []
  prometheusRule:
    enabled: false
    labels: {}
    # Added to every alert, for example {team: shop}.
    alertLabels: {}
    # Alerts to leave out, for example [TorcHitRateLow].
    disabled: []

networkPolicy:
  enabled: true
  # Who may use the cache: entries of a policy's `from`. Default: all pods of this namespace.
  clients:
    - podSelector: {}
  # Who may read metrics at port 9121, which asks for no password. Example:
  #   - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
  # Empty: nobody, or with a monitor the pods of any namespace with the label app.kubernetes.io/name: prometheus.
  monitoring: []

# On all objects. nodes, managers, proxy, console, relay, follow and backup take `labels` and `annotations` for their
# workload.
commonLabels: {}
commonAnnotations: {}

# Replaces the pods' security context, which has the user and group 10001. For OpenShift:
#   {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
podSecurityContext: {}

# The rest is for all pods. nodes, managers, proxy, console, relay, follow and backup take the same names for their own
# pods: their lists are added to these, and their other values win.
podLabels: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
# Added to the chart's wish that pods of one part avoid each other's machines and zones.
affinity: {}
# Replaces the even spread over machines. A constraint without a labelSelector counts the pods of its own part.
topologySpreadConstraints: []
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
