{{- $name := include "evenkeel.name" . }}
{{- with .Values.archive }}
{{- if and .bucket .existingClaim }}{{ fail "set either archive.bucket or archive.existingClaim" }}{{ end }}
{{- if and .endpoint (not .bucket) }}{{ fail "archive.endpoint requires archive.bucket" }}{{ end }}
{{- end }}
{{- if and .Values.zones.names (not .Values.zones.single) (lt (len .Values.zones.names) 3) }}
{{- fail "zones.names must list at least three zones, unless you set zones.single" }}
{{- end }}
{{- $ordinals := until (int .Values.storage.replicas) }}
{{- $addresses := list }}
{{- range $ordinals }}
{{- $addresses = append $addresses (printf "%s-%d.%s:9000" $name . (include "evenkeel.nodeDomain" $)) }}
{{- end }}
# One configuration file per storage pod, and one for all routers. Scaling changes this object but restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata: {{- include "evenkeel.metadata" (list . "" "config") | nindent 2 }}
data:
  router.properties: |
    {{- include "evenkeel.settings" . | nindent 4 }}
    roles=router
    join={{ join "," $addresses }}
  {{- $numbers := list }}
  {{- range $ordinals }}
  {{- $number := get $.Values.storage.nodeNumbers (toString .) | default (add1 .) | int }}
  {{- if has $number $numbers }}{{ fail (printf "two pods have node number %d; correct storage.nodeNumbers" $number) }}{{ end }}
  {{- if and $.Values.nodeTls.enabled (not $.Values.nodeTls.existingSecret) (gt $number 250) }}
  {{- fail "the generated certificate covers node numbers up to 250; set nodeTls.existingSecret" }}
  {{- end }}
  {{- $numbers = append $numbers $number }}
  {{ $name }}-{{ . }}.properties: |
    {{- include "evenkeel.settings" $ | nindent 4 }}
    node={{ $number }}
    listen=0.0.0.0:9000
    advertise={{ index $addresses . }}
    {{- if eq . 0 }}
    # This node bootstraps a cluster only if every other node responds that it is empty.
    bootstrap=true
    join={{ join "," $addresses }}
    {{- else }}
    join={{ join "," (slice $addresses 0 (min 6 (len $addresses))) }}
    {{- end }}
  {{- end }}
