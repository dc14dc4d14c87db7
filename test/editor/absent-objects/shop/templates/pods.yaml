{{- range list "web" "api" }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ . }}
  labels:
    app: {{ . }}
spec:
  containers:
    - name: main
      image: example.com/{{ . }}:1
{{- end }}
