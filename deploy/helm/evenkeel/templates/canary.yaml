{{- if .Values.canary.enabled }}
{{- $canary := list . "canary" }}
{{- $hasCa := and .Values.tls.enabled .Values.tls.privateCa }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "evenkeel.metadata" (list . "-canary" "canary") | nindent 2 }}
spec:
  replicas: 1
  # Two canaries must not report under the same name.
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "evenkeel.selector" $canary | nindent 6 }}
  template:
    metadata:
      labels: {{- include "evenkeel.selector" $canary | nindent 8 }}
      {{- with .Values.canary.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "evenkeel.pod" $canary | nindent 6 }}
      containers:
        - {{ include "evenkeel.container" $canary | indent 10 | trim }}
            {{- include "evenkeel.clientEnv" (list . false) | nindent 12 }}
            {{- range $key, $value := pick .Values.settings "alertmanager" "alarm-webhook" }}
            - {name: {{ printf "EVENKEEL_%s" ($key | replace "-" "_" | upper) }}, value: {{ $value | quote }}}
            {{- end }}
          args:
            - canary
            - --name=service
            - --zone=$(EVENKEEL_ZONE)
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            {{- if $hasCa }}
            - {name: tls, mountPath: /run/evenkeel/tls, readOnly: true}
            {{- end }}
      volumes:
        # For CLI commands such as `evenkeel import`.
        - {name: tmp, emptyDir: {}}
        {{- if $hasCa }}
        - name: tls
          secret:
            secretName: {{ include "evenkeel.tlsSecret" . | quote }}
            items:
              - {key: ca.crt, path: ca.crt}
        {{- end }}
{{- end }}
