{{- $name := include "evenkeel.name" . }}
{{- with .Values.archive }}
{{- if and .bucket .existingClaim }}{{ fail "set either archive.bucket or archive.existingClaim" }}{{ end }}
{{- if and .endpoint (not .bucket) }}{{ fail "archive.endpoint requires archive.bucket" }}{{ end }}
{{- $hasArchive := or .bucket .existingClaim }}
{{- if and $hasArchive .none }}{{ fail "archive.none cannot be used with archive.bucket or archive.existingClaim" }}{{ end }}
{{- /* A running cluster may keep what it has, but an upgrade must not drop its archive or its key file. */}}
{{- $running := dig "data" "router.properties" "" (lookup "v1" "ConfigMap" $.Release.Namespace $name) }}
{{- $hadArchive := contains "\narchive=" $running }}
{{- if and (not $hasArchive) (not .none) (or (not $running) $hadArchive) }}
{{- fail "without an archive, the cluster has no backups; set archive.bucket or archive.existingClaim, or accept that with archive.none=true" }}
{{- end }}
{{- $hasKeys := or ($.Values.encryption).existingSecret (pick $.Values.settings "encryption-keys" "encryption-keys-command") }}
{{- if and $hasArchive (not $hasKeys) (or (not $hadArchive) (contains "\nencryption-keys" $running)) }}
{{- fail "the archive needs an encryption key; put a file from 'evenkeel encryption new-key' under 'keys' in a Secret, and set encryption.existingSecret" }}
{{- end }}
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
