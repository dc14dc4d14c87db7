apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-picker
  labels: {app: picker}
spec:
  containers: [{name: main, image: main}]
