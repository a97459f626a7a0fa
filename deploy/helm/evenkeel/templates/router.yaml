{{- $router := list . "router" }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "evenkeel.metadata" (list . "-router" "router") | nindent 2 }}
spec:
  replicas: {{ if .Values.storage.maintenance }}0{{ else }}{{ .Values.router.replicas }}{{ end }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "evenkeel.selector" $router | nindent 6 }}
  template:
    metadata: {{- include "evenkeel.serverMetadata" $router | nindent 6 }}
    spec:
      {{- include "evenkeel.pod" $router | nindent 6 }}
      containers:
        - {{ include "evenkeel.container" $router | indent 10 | trim }}
            - {name: EVENKEEL_CONFIG, value: /etc/evenkeel/router.properties}
            {{- include "evenkeel.addressEnv" . | nindent 12 }}
            {{- include "evenkeel.serverEnv" . | trim | nindent 12 }}
          args: [start]
          ports:
            - {name: client, containerPort: 8000}
          {{- include "evenkeel.probes" (list . "/health/ready") | nindent 10 }}
            {{- /* A stalled quorum fails the probes of all routers at once, and a Service without ready pods
                   rejects connections. A pod that exits or terminates leaves the Service without any probe. */}}
            failureThreshold: 10
          # Keep serving until the Service has stopped sending new connections.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          volumeMounts: {{- include "evenkeel.mounts" . | nindent 12 }}
      volumes: {{- include "evenkeel.volumes" $router | nindent 8 }}
---
apiVersion: v1
kind: Service
metadata: {{- include "evenkeel.metadata" (list . "" "router") | nindent 2 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- if ne .Values.service.type "ClusterIP" }}
  {{- /* With Local, a machine without a router drops connections, which the clients of an existing Service may use. */}}
  {{- $live := lookup "v1" "Service" .Release.Namespace (include "evenkeel.name" .) }}
  externalTrafficPolicy: {{ .Values.service.externalTrafficPolicy | default (dig "spec" "externalTrafficPolicy" "Local" $live) }}
  {{- end }}
  selector: {{- include "evenkeel.selector" $router | nindent 4 }}
  ports:
    - {name: client, port: {{ .Values.service.port }}, targetPort: client}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "evenkeel.metadata" (list . "-router" "router") | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "evenkeel.selector" $router | nindent 6 }}
