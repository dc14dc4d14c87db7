apiVersion: apps/v1
kind: Deployment
metadata: { name: hub }
spec:
  selector: { matchLabels: { app: hub } }
  template:
    metadata:
      labels:
        app: hub
        release: {{ .Release.Name }}
    spec: { containers: [{ name: main, image: example.com/hub }] }
