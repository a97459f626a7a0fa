{{/* The pod fields that all components share. Takes a list of the root context and a component. */}}
{{- define "evenkeel.pod" -}}
{{- $ := first . -}}
{{- $own := get $.Values (last .) -}}
serviceAccountName: {{ include "evenkeel.name" $ }}
automountServiceAccountToken: false
{{- /* A Service named evenkeel would otherwise set EVENKEEL_PORT. */}}
enableServiceLinks: false
securityContext: {{- toYaml $.Values.podSecurityContext | nindent 2 }}
{{- with $.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with $.Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with $own.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $own.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
affinity:
  {{- with $.Values.zones.names }}
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: topology.kubernetes.io/zone, operator: In, values: {{ toJson . }}}
  {{- end }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {{- include "evenkeel.selector" . | nindent 14 }}
{{- if not $.Values.zones.single }}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    maxSkew: 1
    {{- if eq (last .) "storage" }}
    {{- /* A node cannot change zones, so a pod must wait for a machine in the third zone. */}}
    minDomains: 3
    whenUnsatisfiable: DoNotSchedule
    {{- else }}
    whenUnsatisfiable: ScheduleAnyway
    matchLabelKeys: [pod-template-hash]
    {{- end }}
    labelSelector:
      matchLabels: {{- include "evenkeel.selector" . | nindent 8 }}
{{- end }}
{{- end }}

{{/* The container fields that all components share, ending with the first entries of `env`. Takes the same list. */}}
{{- define "evenkeel.container" -}}
{{- $ := first . -}}
{{- $own := get $.Values (last .) -}}
name: evenkeel
image: {{ printf "%s:%s" $.Values.image.repository ($.Values.image.tag | default $.Chart.AppVersion) | quote }}
imagePullPolicy: {{ $.Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
resources: {{- toYaml $own.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
env:
  {{- /* The server rejects a heap size beside the setting `memory`. */}}
  {{- if $own.memory }}
  - {name: EVENKEEL_MEMORY, value: {{ quote $own.memory }}}
  {{- else if or (eq (last .) "canary") (not $.Values.settings.memory) }}
  - {name: EVENKEEL_HEAP, value: {{ quote $own.heap }}}
  {{- end }}
  {{- /* Without a CPU limit, Java sizes its threads for the whole machine. Two cores let a pod with a small request work while one thread is busy. */}}
  {{- $resources := $own.resources | default dict }}
  {{- $request := toString (dig "requests" "cpu" "" $resources) }}
  {{- if and $request (not (dig "limits" "cpu" "" $resources)) }}
  {{- $cores := divf (trimSuffix "m" $request) (ternary 1000 1 (hasSuffix "m" $request)) }}
  - {name: EVENKEEL_JAVA_OPTIONS, value: "-XX:ActiveProcessorCount={{ max 2 (ceil $cores) }}"}
  {{- end }}
  {{- /* An upgrade must not change when a running cluster deletes its expired items. */}}
  {{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace (include "evenkeel.name" $) }}
  {{- $hasNoDelay := and $live (not (contains "EVENKEEL_TTL_DELAY" (toJson $live.spec))) }}
  {{- $ttlDelay := toString (ternary "" $.Values.ttlDelay (kindIs "invalid" $.Values.ttlDelay)) | default (ternary "0" "15m" (not (not $hasNoDelay))) }}
  {{- /* An image from before this setting ignores the variable, but would reject it in a file. */}}
  {{- if and (ne $ttlDelay "0") (ne (last .) "canary") (not (hasKey $.Values.settings "ttl-delay")) }}
  - {name: EVENKEEL_TTL_DELAY, value: {{ quote $ttlDelay }}}
  {{- end }}
  - name: EVENKEEL_ZONE
    {{- if $.Values.zones.single }}
    value: default
    {{- else }}
    {{- /* Kubernetes copies this label from the machine when it schedules the pod. */}}
    valueFrom:
      fieldRef:
        fieldPath: metadata.labels['topology.kubernetes.io/zone']
    {{- end }}
{{- end }}

{{/* The `env` entries that announce the IP address of the pod, which its certificate does not need to name. */}}
{{- define "evenkeel.addressEnv" -}}
- name: POD_IP
  valueFrom:
    fieldRef: {fieldPath: status.podIP}
- {name: EVENKEEL_CLIENT_URL, value: "{{ include "evenkeel.scheme" . }}://$(POD_IP):8000"}
{{- end }}

{{/* The `env` entries of a client. Takes a list of the root context and whether the access key may be missing. */}}
{{- define "evenkeel.clientEnv" -}}
{{- $ := first . -}}
{{- $isOptional := last . -}}
- {name: AWS_ENDPOINT_URL, value: {{ $.Values.canary.endpoint | default (include "evenkeel.endpoint" $) | quote }}}
- {name: AWS_REGION, value: {{ quote $.Values.region }}}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
- name: {{ . }}
  valueFrom:
    secretKeyRef: {name: {{ include "evenkeel.accessKeySecret" $ | quote }}, key: {{ . }}, optional: {{ $isOptional }}}
{{- end }}
{{- if and $.Values.tls.enabled $.Values.tls.privateCa }}
- {name: AWS_CA_BUNDLE, value: /run/evenkeel/tls/ca.crt}
{{- end }}
{{- end }}

{{/* The last `env` entries of storage nodes and routers. */}}
{{- define "evenkeel.serverEnv" -}}
{{- $plaintext := compact (list (ternary "" "clients" .Values.tls.enabled) (ternary "" "nodes" .Values.nodeTls.enabled)) }}
{{- with $plaintext }}
- {name: EVENKEEL_ALLOW_PLAINTEXT, value: {{ join "," . | quote }}}
{{- end }}
{{- if (.Values.awsProfiles).existingSecret }}
- {name: AWS_CONFIG_FILE, value: /run/evenkeel/aws/config}
- {name: AWS_SHARED_CREDENTIALS_FILE, value: /run/evenkeel/aws/credentials}
{{- end }}
{{- with .Values.archive }}
{{- if .bucket }}
- {name: AWS_REGION, value: {{ quote .region }}}
{{- if or .existingSecret .accessKeyId }}
{{- $secret := .existingSecret | default (printf "%s-archive" (include "evenkeel.name" $)) }}
{{- range list "AWS_ACCESS_KEY_ID" "AWS_SECRET_ACCESS_KEY" }}
- name: {{ . }}
  valueFrom:
    secretKeyRef: {name: {{ quote $secret }}, key: {{ . }}}
{{- end }}
{{- end }}
{{- if .caConfigMap }}
- {name: AWS_CA_BUNDLE, value: /run/evenkeel/archive-ca/ca.crt}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The `volumeMounts` entries that storage nodes and routers share. */}}
{{- define "evenkeel.mounts" -}}
- {name: config, mountPath: /etc/evenkeel, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if .Values.tls.enabled }}
- {name: tls, mountPath: /run/evenkeel/tls, readOnly: true}
{{- end }}
{{- if .Values.nodeTls.enabled }}
- {name: node-tls, mountPath: /run/evenkeel/node-tls, readOnly: true}
{{- end }}
{{- if (.Values.encryption).existingSecret }}
- {name: encryption, mountPath: /run/evenkeel/encryption, readOnly: true}
{{- end }}
{{- if (.Values.awsProfiles).existingSecret }}
- {name: aws, mountPath: /run/evenkeel/aws, readOnly: true}
{{- end }}
{{- if .Values.archive.caConfigMap }}
- {name: archive-ca, mountPath: /run/evenkeel/archive-ca, readOnly: true}
{{- end }}
{{- if .Values.archive.existingClaim }}
- {name: archive, mountPath: /archive}
{{- end }}
{{- end }}

{{/* The matching `volumes` entries. Takes a list of the root context and a component. */}}
{{- define "evenkeel.volumes" -}}
{{- $ := first . -}}
{{- $name := include "evenkeel.name" $ -}}
{{- $isRouter := eq (last .) "router" -}}
# For the thread dumps and flight recordings of support bundles.
- {name: tmp, emptyDir: {}}
- name: config
  configMap: {name: {{ $name }}}
{{- if $.Values.tls.enabled }}
- name: tls
  secret: {secretName: {{ include "evenkeel.tlsSecret" $ | quote }}}
{{- end }}
{{- with $.Values.nodeTls }}
{{- if .enabled }}
- name: node-tls
  secret:
    {{- if .existingSecret }}
    secretName: {{ ternary (.existingRouterSecret | default .existingSecret) .existingSecret $isRouter | quote }}
    {{- else }}
    secretName: {{ $name }}-node-tls
    items:
      - {key: ca.crt, path: ca.crt}
      - {key: {{ ternary "router" "node" $isRouter }}.crt, path: tls.crt}
      - {key: {{ ternary "router" "node" $isRouter }}.key, path: tls.key}
    {{- end }}
{{- end }}
{{- end }}
{{- with ($.Values.encryption).existingSecret }}
- name: encryption
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- with ($.Values.awsProfiles).existingSecret }}
- name: aws
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- with $.Values.archive.caConfigMap }}
- name: archive-ca
  configMap: {name: {{ quote . }}}
{{- end }}
{{- with $.Values.archive.existingClaim }}
- name: archive
  persistentVolumeClaim: {claimName: {{ quote . }}}
{{- end }}
{{- end }}

{{/* Takes a list of the root context and the path of the readiness probe. */}}
{{- define "evenkeel.probes" -}}
{{- $scheme := include "evenkeel.scheme" (first .) | upper -}}
startupProbe:
  httpGet: {path: /health/live, port: client, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 90
livenessProbe:
  httpGet: {path: /health/live, port: client, scheme: {{ $scheme }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
  terminationGracePeriodSeconds: 10
readinessProbe:
  httpGet: {path: {{ last . | quote }}, port: client, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 5
{{- end }}

{{/* The settings that storage nodes and routers share. A change restarts them. */}}
{{- define "evenkeel.settings" -}}
region={{ .Values.region }}
{{- if .Values.tls.enabled }}
cert=/run/evenkeel/tls/tls.crt
key=/run/evenkeel/tls/tls.key
{{- end }}
{{- if .Values.nodeTls.enabled }}
node-cert=/run/evenkeel/node-tls/tls.crt
node-key=/run/evenkeel/node-tls/tls.key
node-ca=/run/evenkeel/node-tls/ca.crt
{{- end }}
{{- with .Values.archive.bucket }}
archive={{ . }}
{{- end }}
{{- with .Values.archive.endpoint }}
archive-endpoint={{ . }}
{{- end }}
{{- if .Values.archive.existingClaim }}
archive=file:/archive
{{- end }}
{{- if (.Values.encryption).existingSecret }}
encryption-keys=/run/evenkeel/encryption/keys
{{- end }}
{{- if (.Values.encryption).encryptedVolumes }}
encrypted-volumes=true
{{- end }}
{{- with (.Values.sites).roundTrip }}
zone-round-trip={{ . }}
{{- end }}
{{- with (.Values.sites).leaderZones }}
leader-zones={{ join "," . }}
{{- end }}
{{- if and (include "evenkeel.monitoringSecret" .) (not (hasKey .Values.settings "private-monitoring")) }}
private-monitoring=true
{{- end }}
no-canary={{ not .Values.canary.perZone }}
{{- range $key, $value := .Values.settings }}
{{- /* toJson prints large numbers without an exponent. */}}
{{ $key }}={{ ternary $value (toJson $value) (kindIs "string" $value) }}
{{- end }}
{{- end }}

{{/* The pod metadata of a storage node or router. Takes a list of the root context and a component. */}}
{{- define "evenkeel.serverMetadata" -}}
{{- $ := first . -}}
labels: {{- include "evenkeel.selector" . | nindent 2 }}
annotations:
  checksum/settings: {{ list (include "evenkeel.settings" $) $.Values.archive | toJson | sha256sum | quote }}
  {{- with (get $.Values (last .)).podAnnotations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
