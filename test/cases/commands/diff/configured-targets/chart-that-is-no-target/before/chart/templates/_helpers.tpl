{{- define "role" }}{{ .Files.Get "role.txt" | trim }}{{ end }}
