{{- define "evenkeel.storagePod" -}}
{{- $storage := list . "storage" -}}
{{- $monitoring := include "evenkeel.monitoringSecret" . -}}
metadata: {{- include "evenkeel.serverMetadata" $storage | nindent 2 }}
spec:
  {{- include "evenkeel.pod" $storage | nindent 2 }}
  terminationGracePeriodSeconds: {{ add .Values.storage.stopWaitSeconds 20 }}
  containers:
    - {{ include "evenkeel.container" $storage | indent 6 | trim }}
        - name: POD_NAME
          valueFrom:
            fieldRef: {fieldPath: metadata.name}
        - {name: EVENKEEL_CONFIG, value: "/etc/evenkeel/$(POD_NAME).properties"}
        - {name: EVENKEEL_STOP_WAIT, value: {{ int .Values.storage.stopWaitSeconds }}s}
        - name: EVENKEEL_INITIAL_KEY_ID
          valueFrom:
            secretKeyRef: {name: {{ include "evenkeel.accessKeySecret" . | quote }}, key: AWS_ACCESS_KEY_ID}
        - {name: EVENKEEL_INITIAL_KEY_SECRET_FILE, value: /run/evenkeel/access-key/AWS_SECRET_ACCESS_KEY}
        {{- with $monitoring }}
        - name: EVENKEEL_MONITORING_KEY_ID
          valueFrom:
            secretKeyRef: {name: {{ quote . }}, key: AWS_ACCESS_KEY_ID}
        - {name: EVENKEEL_MONITORING_KEY_SECRET_FILE, value: /run/evenkeel/monitoring/AWS_SECRET_ACCESS_KEY}
        {{- end }}
        {{- if and .Values.tls.enabled (not .Values.tls.privateCa) }}
        {{- /* A public CA does not certify the names of pods. */}}
        {{- include "evenkeel.addressEnv" . | nindent 8 }}
        {{- end }}
        {{- include "evenkeel.serverEnv" . | trim | nindent 8 }}
      {{- if .Values.storage.maintenance }}
      {{- /* The first process of a container ignores a signal that it does not handle. */}}
      command: [sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
      {{- else }}
      args: [start]
      ports:
        - {name: client, containerPort: 8000}
        - {name: nodes, containerPort: 9000}
      {{- /* Evictions and rolling updates wait until a restarted pod has caught up. The other pods stay ready. */}}
      {{- include "evenkeel.probes" (list . "/health/redundant?scope=node") | nindent 6 }}
        failureThreshold: 3
      {{- end }}
      volumeMounts:
        - {name: data, mountPath: /data}
        - {name: access-key, mountPath: /run/evenkeel/access-key, readOnly: true}
        {{- if $monitoring }}
        - {name: monitoring, mountPath: /run/evenkeel/monitoring, readOnly: true}
        {{- end }}
        {{- include "evenkeel.mounts" . | nindent 8 }}
  volumes:
    - name: access-key
      secret: {secretName: {{ include "evenkeel.accessKeySecret" . | quote }}}
    {{- with $monitoring }}
    - name: monitoring
      secret: {secretName: {{ quote . }}}
    {{- end }}
    {{- include "evenkeel.volumes" $storage | nindent 4 }}
{{- end }}

{{- $name := include "evenkeel.name" . }}
{{- $storage := list . "storage" }}
{{- $pod := include "evenkeel.storagePod" . }}
{{- if and .Values.storage.maintenance (ne .Values.storage.updateStrategy "OnDelete") }}
{{- fail "storage.maintenance stops the cluster, and requires storage.updateStrategy=OnDelete" }}
{{- end }}
{{- /* A rolling update replaces its first pod without checking the others, so check them here. */}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $routers := lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-router" $name) }}
{{- if and $live (dig "status" "readyReplicas" 0 $routers) (eq .Values.storage.updateStrategy "RollingUpdate") }}
{{- $isChanged := ne (dig "metadata" "annotations" "checksum/pod" "" $live) (sha256sum $pod) }}
{{- if and $isChanged (lt (int (dig "status" "readyReplicas" 0 $live)) (int $live.spec.replicas)) }}
{{- fail "not all storage pods are ready, so restarting one could make data unavailable; wait, or pass --set storage.updateStrategy=OnDelete and delete only the broken pods" }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "evenkeel.metadata" (list . "" "storage") | nindent 2 }}
  annotations:
    checksum/pod: {{ sha256sum $pod | quote }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ .Values.storage.replicas }}
  # No pod becomes ready without the others.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.storage.minReadySeconds }}
  updateStrategy:
    type: {{ .Values.storage.updateStrategy }}
  selector:
    matchLabels: {{- include "evenkeel.selector" $storage | nindent 6 }}
  template: {{- $pod | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        volumeMode: Filesystem
        {{- with .Values.storage.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.volumeSize }}}
---
# Gives each storage pod its name, whether or not the pod is ready.
apiVersion: v1
kind: Service
metadata: {{- include "evenkeel.metadata" (list . "-nodes" "storage") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "evenkeel.selector" $storage | nindent 4 }}
  ports:
    - {name: client, port: 8000}
    - {name: nodes, port: 9000}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "evenkeel.metadata" (list . "" "storage") | nindent 2 }}
spec:
  maxUnavailable: 1
  # A pod that is not ready may hold the last replicas of a quorum.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels: {{- include "evenkeel.selector" $storage | nindent 6 }}
