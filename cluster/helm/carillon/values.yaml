# The page "Kubernetes" of the manual (docs/operate/kubernetes.md) explains these values.

nameOverride: ""
# The name of the nodes' Service and StatefulSet, and the prefix of all other names. NAME stands for it below.
fullnameOverride: ""
clusterDomain: cluster.local

image:
  # Required: the repository that has Carillon's image, such as registry.example.org/carillon.
  repository: ""
  # The default is the chart's appVersion.
  tag: ""
  # A digest, such as sha256:…, takes precedence over the tag.
  digest: ""
  # Always, IfNotPresent or Never. By default, Kubernetes chooses by the tag.
  pullPolicy: ""
imagePullSecrets: []

# These two apply to every pod of the chart, and meet the Pod Security Standard "restricted".
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 7600
  runAsGroup: 7600
  fsGroup: 7600
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# The sections nodes, workers, pods and admin each accept these keys, with their meanings in Kubernetes:
#   resources, nodeSelector, tolerations, affinity, topologySpreadConstraints, priorityClassName,
#   podLabels, podAnnotations, extraEnv, extraVolumes, extraVolumeMounts
# The variables in workers.extraEnv also reach every job, if their names are valid in a shell. Logs do not mask
# them, so store credentials as Carillon's secrets instead. For jobs that run as pods, use pods.templates.

nodes:
  # 1, 3, 5 or 7. Before you lower it, remove the surplus members with "clusterctl member remove NODE".
  replicas: 3
  # Whether the nodes must be on different machines: required, preferred or none. "affinity" overrides this.
  antiAffinity: preferred
  storage:
    # Kubernetes does not allow changing these after the installation.
    size: 10Gi
    className: ""
  # The contents of clusterd's configuration file, for settings that have no variable.
  config: {}
  # Host names of the console, besides those of the Service and the Ingress.
  consoleHosts: []
  # An existing service account, such as one that your cloud maps to an identity.
  serviceAccountName: ""
  resources:
    requests: {cpu: 250m, memory: 512Mi}

# These workers run jobs inside their own container.
workers:
  replicas: 2
  slots: 4
  # How long a stopping worker lets its jobs finish, at most a day. The pod's grace period follows from it.
  drainSeconds: 600
  # Labels by which jobs can select these workers.
  labels: {}
  # The queues to serve. The default is all queues.
  queues: []
  # More flags for the workers.
  extraArgs: []
  # An existing Secret with the key "token", to use instead of the token that the admin pod creates.
  tokenSecret: ""
  # Every job on these workers can use the identity of this service account.
  serviceAccountName: ""
  resources:
    requests: {cpu: 250m, memory: 256Mi}
    limits: {memory: 2Gi}

# These workers run nothing but jobs with "--via kubernetes", and start a pod for each attempt.
pods:
  enabled: true
  # The namespace of the jobs' pods, which must differ from the release's. The default is NAMESPACE-jobs if
  # NAME is "carillon", and otherwise NAMESPACE-NAME-jobs.
  namespace: ""
  # If you create the namespace yourself, also make it enforce the standard "restricted".
  createNamespace: true
  # Pod manifests by name, each with a container named "job". Jobs get "default" unless they choose another.
  templates: {}
  # The remaining keys describe the workers, as in "workers".
  replicas: 2
  slots: 16
  # A pod's command ends with its worker, so an old worker stays for up to a day.
  drainSeconds: 86400
  labels: {}
  queues: []
  extraArgs: []
  tokenSecret: ""
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 2Gi}

# The admin pod creates and renews the certificates and the tokens, and it has a logged-in clusterctl.
admin:
  enabled: true
  resources:
    requests: {cpu: 10m, memory: 64Mi}

access:
  # If false, the nodes run with --insecure, and anybody who can connect can run commands. Such nodes do not share
  # a key for secrets, so also set secretKey.secretName.
  enabled: true

tls:
  # Where the nodes' certificates come from:
  #   generated    The admin pod creates a certificate authority (CA), and renews the certificates.
  #   secret       An existing Secret, as cluster/kubernetes/certificates prints it.
  #   certManager  cert-manager issues one certificate for each node.
  source: generated
  # For the source "secret". The default is NAME-tls.
  secretName: ""
  # For "generated" and "certManager": more DNS names at which clients reach the nodes.
  extraHosts: []
  certManager:
    # An issuer that serves only this cluster and fills in ca.crt. By default, the chart creates one.
    issuerRef: {}
    duration: 2160h

secretKey:
  # An existing Secret whose entry "secret.key" encrypts Carillon's secrets. By default, the nodes create and share
  # a key, unless an earlier release has left one in NAME-key or in the Secret of the source "secret".
  secretName: ""

service:
  type: ClusterIP
  annotations: {}

# Serves the console and the REST API. The controller must connect to the nodes with HTTPS.
ingress:
  enabled: false
  className: ""
  annotations:
    nginx.ingress.kubernetes.io/backend-protocol: HTTPS
  hosts: []
  path: /
  tls: []

metrics:
  # An existing Secret with the key "token", which /metrics requires. By default, the admin pod creates
  # NAME-metrics-token.
  tokenSecret: ""
  serviceMonitor:
    enabled: false
    interval: 15s
    labels: {}

networkPolicy:
  enabled: true
  # Peers, as in a NetworkPolicy's "from", that may use the API and the console besides this namespace's pods.
  clients: []

podDisruptionBudget:
  enabled: true

# Each of these two stops all nodes, and starts a Job that waits for your next step.
restore:
  enabled: false
recover:
  enabled: false
  # The number of the node whose volume remains.
  node: 0
