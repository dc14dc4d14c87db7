{{- define "shop.unused" -}}
tier: shop
{{- end }}
