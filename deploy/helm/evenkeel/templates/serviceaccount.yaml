# Evenkeel does not use the Kubernetes API. You can attach a role for the archive to this account.
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "evenkeel.metadata" (list . "" "identity") | nindent 2 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
