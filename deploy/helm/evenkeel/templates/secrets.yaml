{{- /* A generated Secret keeps its data across upgrades. Like the volumes, it outlives the release. */ -}}
{{- $name := include "evenkeel.name" . }}
{{- $namespace := .Release.Namespace }}
{{- $days := 3650 }}
{{- $monitoring := and (include "evenkeel.monitoringSecret" .) (not (.Values.monitoring).existingSecret) }}
{{- range $key, $isGenerated := dict "access-key" (not .Values.accessKey.existingSecret) "monitoring" $monitoring }}
{{- if $isGenerated }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "evenkeel.metadata" (list $ (printf "-%s" $key) $key) | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with (lookup "v1" "Secret" $namespace (printf "%s-%s" $name $key)).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  AWS_ACCESS_KEY_ID: {{ printf "AKIA%s" (randAlpha 16 | upper) | b64enc }}
  AWS_SECRET_ACCESS_KEY: {{ randAlphaNum 40 | b64enc }}
  {{- end }}
{{- end }}
{{- end }}
{{- if and .Values.tls.enabled (not .Values.tls.existingSecret) }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata: {{- include "evenkeel.metadata" (list . "-tls" "tls") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with (lookup "v1" "Secret" $namespace (printf "%s-tls" $name)).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  {{- $ca := genCA "evenkeel clients" $days }}
  {{- $service := printf "%s.%s.svc" $name $namespace }}
  {{- $hosts := list (printf "%s.%s" $service .Values.clusterDomain) $service (trimSuffix ".svc" $service) $name }}
  {{- $hosts = concat $hosts (list (printf "*.%s" (include "evenkeel.nodeDomain" .)) "localhost") }}
  {{- $certificate := genSignedCert $name (list "127.0.0.1") $hosts $days $ca }}
  ca.crt: {{ b64enc $ca.Cert }}
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  {{- end }}
{{- end }}
{{- if and .Values.nodeTls.enabled (not .Values.nodeTls.existingSecret) }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "evenkeel.metadata" (list . "-node-tls" "node-tls") | nindent 2 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- with (lookup "v1" "Secret" $namespace (printf "%s-node-tls" $name)).data }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  {{- /* The certificate also names future nodes, so that the CA's key can be discarded. */}}
  {{- $ca := genCA "evenkeel nodes" $days }}
  {{- $nodes := list }}
  {{- range untilStep 1 251 1 }}{{ $nodes = append $nodes (printf "node-%d" .) }}{{ end }}
  {{- $node := genSignedCert "node" nil $nodes $days $ca }}
  {{- $router := genSignedCert "router" nil (list "router") $days $ca }}
  ca.crt: {{ b64enc $ca.Cert }}
  node.crt: {{ b64enc $node.Cert }}
  node.key: {{ b64enc $node.Key }}
  router.crt: {{ b64enc $router.Cert }}
  router.key: {{ b64enc $router.Key }}
  {{- end }}
{{- end }}
{{- if and .Values.archive.accessKeyId (not .Values.archive.existingSecret) }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "evenkeel.metadata" (list . "-archive" "archive") | nindent 2 }}
data:
  AWS_ACCESS_KEY_ID: {{ b64enc .Values.archive.accessKeyId | quote }}
  AWS_SECRET_ACCESS_KEY: {{ required "archive.accessKeyId requires archive.secretAccessKey" .Values.archive.secretAccessKey | b64enc | quote }}
{{- end }}
