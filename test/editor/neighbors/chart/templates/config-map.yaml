apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
data:
  {{- if .Values.debug }}
  level: debug
  {{- end }}
  timeout: "30"
