apiVersion: v1
kind: Pod
metadata: {name: mill, namespace: cider, labels: {app: mill}}
spec:
  containers: [{name: main, image: mill}]
---
apiVersion: v1
kind: Pod
metadata: {name: cellar, namespace: cider, labels: {app: cellar}}
spec:
  containers: [{name: main, image: cellar}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: metrics, namespace: cider}
spec:
  podSelector: {matchLabels: {app: cellar}}
  ingress:
    - ports: [{port: 9100}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mill-to-cellar, namespace: cider}
spec:
  podSelector: {matchLabels: {app: celar}}
  ingress:
    - ports: [{port: 80}]
