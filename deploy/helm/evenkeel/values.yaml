# See docs/operate/kubernetes.md in the Evenkeel manual.

image:
  # Build the image with `make dist`, and push it to your registry.
  repository: evenkeel
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The region name in ARNs and request signatures. You cannot change it later.
region: local
clusterDomain: cluster.local

# How long an expired item stays before Time to Live deletes it. AWS takes minutes to days.
# Empty means 15m, except that `helm upgrade` leaves a cluster without a delay as it is.
ttlDelay: ""

# Further settings for all nodes and routers, such as `scrub-interval: 7d`.
settings: {}

# Further environment variables for all nodes and routers, such as `{name: HTTPS_PROXY, value: "http://proxy:3128"}`.
# An entry can use `valueFrom`.
env: []

awsProfiles:
  # A Secret with the AWS files `config` and `credentials`, or one of them, for settings such as `kinesis-profile`.
  existingSecret: ""

zones:
  # Run only in these zones. List three if your Kubernetes cluster has more.
  names: []
  # Treat all machines as one zone, for a Kubernetes cluster without three zones. You cannot change it later.
  single: false

storage:
  # Use a multiple of three. To scale down, first drain the nodes.
  replicas: 3
  # A pod's node number is its ordinal plus one. Give a pod another number if its own has been decommissioned,
  # for example `"3": 7`.
  nodeNumbers: {}
  # You cannot change the size or the class with `helm upgrade`.
  volumeSize: 50Gi
  storageClass: ""
  # With OnDelete, `helm upgrade` does not restart storage pods.
  updateStrategy: RollingUpdate
  # Stop the routers, and start new storage pods without a server, for `evenkeel recover`. It requires OnDelete.
  maintenance: false
  minReadySeconds: 15
  # How long a terminated pod keeps serving while it waits for permission to stop.
  stopWaitSeconds: 120
  # The memory of the whole process, such as 8GB. It replaces `heap`. Keep the memory limit at least as high.
  memory: ""
  # Without `memory`, keep the memory limit at twice the heap plus 100 MB, or higher.
  heap: 1g
  resources:
    requests: {cpu: "1", memory: 2304Mi}
    limits: {memory: 2304Mi}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

router:
  replicas: 3
  memory: ""
  heap: 512m
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

canary:
  # Run a canary on one storage node in each zone.
  perZone: true
  # Run a pod that probes the Service as a client. You can also run CLI commands in it.
  enabled: true
  # Default: the Service's URL. The host must match the TLS certificate.
  endpoint: ""
  heap: 128m
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 768Mi}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

# The endpoint for clients, which leads to the routers.
service:
  type: ClusterIP
  port: 8000
  annotations: {}
  # With the types NodePort and LoadBalancer, only Local preserves the client's address for aws:SourceIp.
  # Empty means Local, except that `helm upgrade` leaves such a Service as it is.
  externalTrafficPolicy: ""

accessKey:
  # A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: generate one.
  existingSecret: ""

monitoring:
  # Whether /metrics and /status need an access key. Null means true, except that `helm upgrade` leaves a cluster with
  # public endpoints as it is.
  private: null
  # A Secret with the AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY of a key for Prometheus. Default: generate one.
  existingSecret: ""

# TLS for clients. Disable it only on a private network.
tls:
  enabled: true
  # A Secret with tls.crt, tls.key and ca.crt. With a private CA, it must name the Service and the storage pods
  # (*.evenkeel-nodes.NAMESPACE.svc.cluster.local). Default: generate one.
  existingSecret: ""
  # Set to false if a public CA has issued the certificate and the Secret has no ca.crt.
  privateCa: true

# Mutual TLS between nodes and routers. Without it, any pod that can reach port 9000 can read and change all data.
nodeTls:
  enabled: true
  # A Secret with tls.crt, tls.key and ca.crt. The certificate must name every node (DNS:node-1, DNS:node-2, ...).
  # Default: generate one.
  existingSecret: ""
  # The same for routers (DNS:router). Default: existingSecret.
  existingRouterSecret: ""

# Backups need an archive: either a bucket or a shared volume.
archive:
  # Run without backups and disaster recovery.
  none: false
  # s3://bucket/prefix
  bucket: ""
  # The URL of an S3-compatible store. Default: Amazon S3.
  endpoint: ""
  region: us-east-1
  # Credentials: a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the two values. Leave all three empty
  # to use the service account's role.
  existingSecret: ""
  accessKeyId: ""
  secretAccessKey: ""
  # A ConfigMap with the store's private CA in ca.crt.
  caConfigMap: ""
  # A ReadWriteMany PersistentVolumeClaim, instead of a bucket.
  existingClaim: ""

encryption:
  # A Secret with the key file in `keys`, which an archive requires. Pods reload it when it changes.
  existingSecret: ""
  # Declares that the storage class encrypts its volumes.
  encryptedVolumes: false

# For zones at distant sites.
sites:
  # The longest normal round trip between two zones, such as 70ms.
  roundTrip: ""
  # The names of the zones whose nodes should lead, the most preferred first.
  leaderZones: []

# Check the cluster's health before each sync. It is automatic if Argo CD runs in the same Kubernetes cluster.
argoCd: false

serviceAccount:
  annotations: {}

# Set a field to null if your platform assigns the IDs.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

priorityClassName: ""
