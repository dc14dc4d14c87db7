{{- define "mill.fullname" -}}
{{- $name := default .Chart.Name .Values.nameOverride }}
{{- if hasPrefix $name .Release.Name }}
{{- .Release.Name }}
{{- else }}
{{- printf "%s-%s" .Release.Name $name }}
{{- end }}
{{- end }}
