{{- define "common.name" -}}viewer{{- end -}}
