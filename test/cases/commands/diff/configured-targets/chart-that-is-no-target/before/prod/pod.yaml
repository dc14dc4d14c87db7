apiVersion: v1
kind: Pod
metadata: {name: ledger, namespace: yard, labels: {app: ledger}}
spec: {containers: [{name: main, image: example.com/tool:1}]}
