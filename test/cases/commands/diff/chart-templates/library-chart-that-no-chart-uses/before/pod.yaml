apiVersion: v1
kind: Pod
metadata: {name: porter, namespace: yard, labels: {app: porter}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
