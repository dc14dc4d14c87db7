{{- range .Values.components }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $.Release.Name }}-{{ . }}
spec:
  template:
    metadata:
      labels:
        app: {{ . }}
        {{- include "shop.labels" $ | nindent 8 }}
    spec:
      serviceAccountName: {{ $.Release.Name }}-app
      containers:
        - name: main
          image: example.com/{{ . }}
{{- end }}
