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
