{{- /* Argo CD renders the chart without `lookup`, so this hook replaces the health check in storage.yaml. */ -}}
{{- $hasArgo := .Capabilities.APIVersions.Has "argoproj.io/v1alpha1/Application" }}
{{- $isArgo := or .Values.argoCd (and $hasArgo (not (lookup "v1" "Secret" .Release.Namespace ""))) }}
{{- $checksum := include "evenkeel.storagePod" . | sha256sum }}
{{- if $isArgo }}
{{- /* After a failed sync, the StatefulSet has the checksum of that sync or of an earlier one. */}}
{{- range list "-attempted" "-synced" }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "evenkeel.metadata" (list $ . "check") | nindent 2 }}
  annotations:
    argocd.argoproj.io/sync-wave: {{ eq . "-synced" | ternary 1 -1 | quote }}
data:
  storage-pod: {{ $checksum | quote }}
---
{{- end }}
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
            - name: ATTEMPTED_POD
              valueFrom:
                configMapKeyRef: {name: {{ include "evenkeel.name" . }}-attempted, key: storage-pod, optional: true}
            - name: SYNCED_POD
              valueFrom:
                configMapKeyRef: {name: {{ include "evenkeel.name" . }}-synced, key: storage-pod, optional: true}
          command:
            - sh
            - -c
            - |
              [ -n "$INSTALLED" ] || exit 0
              [ "$ATTEMPTED_POD $SYNCED_POD" != "{{ $checksum }} {{ $checksum }}" ] || exit 0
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
