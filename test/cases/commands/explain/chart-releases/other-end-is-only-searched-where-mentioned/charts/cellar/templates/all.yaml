apiVersion: v1
kind: Pod
metadata:
  name: cellar
  labels: {app: cellar}
spec:
  containers: [{name: main, image: main}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: cellar}
spec:
  podSelector: {matchLabels: {app: cellar}}
  ingress: [{ports: [{port: 80}]}]
