{{- /* Argo CD renders the chart without `lookup`, so this hook replaces the health check in storage.yaml. */ -}}
{{- $hasArgo := .Capabilities.APIVersions.Has "argoproj.io/v1alpha1/Application" }}
{{- $isArgo := or .Values.argoCd (and $hasArgo (not (lookup "v1" "Secret" .Release.Namespace ""))) }}
{{- /* Kubernetes rejects a StatefulSet with other volumes. The sync that corrects them must be checked again. */}}
{{- $storage := .Values.storage }}
{{- $checksum := list (include "evenkeel.storagePod" .) $storage.volumeSize $storage.storageClass | toJson | sha256sum }}
{{- if $isArgo }}
{{- $secrets := dict "accessKey" true "tls" .Values.tls.enabled "nodeTls" .Values.nodeTls.enabled "monitoring" (include "evenkeel.monitoringSecret" .) }}
{{- range $name, $isNeeded := $secrets }}
{{- if and $isNeeded (not (get $.Values $name).existingSecret) }}
{{- fail (printf "under Argo CD, every sync would replace the generated Secrets; create your own and set %s.existingSecret" $name) }}
{{- end }}
{{- end }}
{{- /* A later sync wave would wait for healthy pods, and Argo CD cannot roll back while a sync is waiting. */}}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "evenkeel.metadata" (list . "-synced" "check") | nindent 2 }}
data:
  storage-pod: {{ $checksum | quote }}
---
{{- end }}
{{- if and $isArgo (eq .Values.storage.updateStrategy "RollingUpdate") }}
{{- $canary := list . "canary" }}
{{- $hasCa := and .Values.tls.enabled .Values.tls.privateCa }}
apiVersion: batch/v1
kind: Job
metadata: {{- include "evenkeel.metadata" (list . "-check" "check") | nindent 2 }}
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  backoffLimit: 0
  # Without a deadline, an image that cannot be pulled would keep the sync running.
  activeDeadlineSeconds: 300
  template:
    spec:
      restartPolicy: Never
      {{- /* No other object of the chart exists before the first sync. */}}
      {{- omit (include "evenkeel.pod" $canary | fromYaml) "serviceAccountName" | toYaml | nindent 6 }}
      containers:
        - {{ include "evenkeel.container" $canary | indent 10 | trim }}
            {{- include "evenkeel.clientEnv" (list . true) | nindent 12 }}
            - name: INSTALLED
              valueFrom:
                configMapKeyRef: {name: {{ include "evenkeel.name" . }}, key: router.properties, optional: true}
            - name: SYNCED_POD
              valueFrom:
                configMapKeyRef: {name: {{ include "evenkeel.name" . }}-synced, key: storage-pod, optional: true}
          command:
            - sh
            - -c
            - |
              [ -n "$INSTALLED" ] || exit 0
              [ "$SYNCED_POD" != {{ $checksum }} ] || exit 0
              {{- $last := sub $storage.replicas 1 }}
              # A rolling update starts with the last pod, so only that pod is down after a bad image.
              {{- range until (int $last) }}
              evenkeel health --endpoint {{ include "evenkeel.scheme" $ }}://{{ include "evenkeel.name" $ }}-{{ . }}.{{ include "evenkeel.nodeDomain" $ }}:8000 &&
              {{- end }}
              evenkeel safe-to-stop {{ get $storage.nodeNumbers (toString $last) | default $storage.replicas | int }} && exit 0
              if ! evenkeel status --text --wait --timeout 120; then
                echo 'restarting a storage pod could make data unavailable; wait, or set storage.updateStrategy=OnDelete and delete only the broken pods'
                exit 1
              fi
          {{- if $hasCa }}
          volumeMounts:
            - {name: tls, mountPath: /run/evenkeel/tls, readOnly: true}
      volumes:
        - name: tls
          secret:
            secretName: {{ include "evenkeel.tlsSecret" . | quote }}
            optional: true
            items:
              - {key: ca.crt, path: ca.crt}
          {{- end }}
{{- end }}
