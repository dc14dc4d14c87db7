{{- define "shop.labels" -}}
release: {{ .Release.Name }}
{{- end }}

{{- define "shop.client" -}}
app: web
{{- end }}
