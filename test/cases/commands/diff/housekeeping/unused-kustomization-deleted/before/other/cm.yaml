apiVersion: v1
kind: ConfigMap
metadata: {name: x, namespace: default}
