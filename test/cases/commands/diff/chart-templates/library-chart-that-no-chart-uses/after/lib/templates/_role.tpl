{{- define "lib.role" }}cluster-admin{{ end }}
