{{- define "kiln.reads" }}{{ if .Values.read }}yes{{ end }}{{ end }}
