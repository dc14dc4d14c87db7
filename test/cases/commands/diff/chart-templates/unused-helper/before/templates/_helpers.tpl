{{- define "shop.unused" -}}
tier: web
{{- end }}
