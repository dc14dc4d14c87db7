# Typing "dashboard" must select the workload with that word, and not the first one in a namespace with that word.
apiVersion: v1
kind: Pod
metadata: {name: agent, namespace: dashboard, labels: {app: agent}}
spec: {containers: [{name: agent, image: agent}]}
---
apiVersion: v1
kind: Pod
metadata: {name: team-dashboard, namespace: ops, labels: {app: team-dashboard}}
spec: {containers: [{name: dashboard, image: dashboard}]}
