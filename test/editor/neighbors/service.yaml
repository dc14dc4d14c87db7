apiVersion: v1
kind: Service
metadata:
  name: debug
spec:
  selector:
    app: debug
