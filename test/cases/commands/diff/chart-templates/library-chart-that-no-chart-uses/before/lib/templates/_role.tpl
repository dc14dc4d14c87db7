{{- define "lib.role" }}view{{ end }}
