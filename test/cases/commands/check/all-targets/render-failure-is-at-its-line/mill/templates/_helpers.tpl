{{- define "mill.metricsPort" -}}
{{ .Values.metric.port }}
{{- end }}
