{{/* The prefix of all object names. It leaves room for suffixes and for the hash that a StatefulSet appends. */}}
{{- define "evenkeel.name" -}}
{{- $name := ternary .Release.Name (printf "%s-evenkeel" .Release.Name) (contains "evenkeel" .Release.Name) -}}
{{- if gt (len $name) 50 }}{{ fail (printf "the name %s is longer than 50 characters; use a shorter release name" $name) }}{{ end -}}
{{- $name -}}
{{- end }}

{{/* Takes a list of the root context and a component. */}}
{{- define "evenkeel.selector" -}}
app.kubernetes.io/name: evenkeel
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* Takes a list of the root context, the suffix of the object's name, and a component. */}}
{{- define "evenkeel.metadata" -}}
{{- $ := first . -}}
name: {{ include "evenkeel.name" $ }}{{ index . 1 }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "evenkeel.selector" (list $ (last .)) | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $.Release.Service }}
  helm.sh/chart: {{ $.Chart.Name }}-{{ $.Chart.Version }}
{{- end }}

{{/* The domain in which each storage pod has its name. */}}
{{- define "evenkeel.nodeDomain" -}}
{{ include "evenkeel.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "evenkeel.scheme" -}}
{{ ternary "https" "http" .Values.tls.enabled }}
{{- end }}

{{- define "evenkeel.endpoint" -}}
{{ include "evenkeel.scheme" . }}://{{ include "evenkeel.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ .Values.service.port }}
{{- end }}

{{- define "evenkeel.accessKeySecret" -}}
{{ .Values.accessKey.existingSecret | default (printf "%s-access-key" (include "evenkeel.name" .)) }}
{{- end }}

{{- define "evenkeel.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "evenkeel.name" .)) }}
{{- end }}

{{/*
The name of the Secret with the key for Prometheus, or nothing if the monitoring endpoints are public.

A cluster from an earlier chart has a Prometheus without a key, so its endpoints stay as they are. Its volumes identify
it, because they outlive `helm uninstall`.
*/}}
{{- define "evenkeel.monitoringSecret" -}}
{{- $name := include "evenkeel.name" . }}
{{- $own := (.Values.monitoring).existingSecret }}
{{- $generated := printf "%s-monitoring" $name }}
{{- $isPrivate := (.Values.monitoring).private }}
{{- if kindIs "invalid" $isPrivate }}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if $own }}
{{- $isPrivate = true }}
{{- else if $live }}
{{- $isPrivate = contains "EVENKEEL_MONITORING_KEY_ID" (toJson $live.spec) }}
{{- else if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) }}
{{- $isPrivate = lookup "v1" "Secret" .Release.Namespace $generated }}
{{- else if .Values.accessKey.existingSecret }}
{{- /* Under `helm template`, a running cluster looks like a new one, and a generated key would change on every run. */}}
{{- fail "with accessKey.existingSecret, also set monitoring.existingSecret to a key for Prometheus, or leave /metrics and /status public with monitoring.private=false" }}
{{- else }}
{{- $isPrivate = true }}
{{- end }}
{{- end }}
{{- if $isPrivate }}{{ $own | default $generated }}{{ end }}
{{- end }}
