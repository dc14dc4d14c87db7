apiVersion: v1
kind: Pod
metadata: {name: mill, namespace: cider, labels: {app: mill}}
spec:
  containers: [{name: main, image: mill}]
---
apiVersion: v1
kind: Pod
metadata: {name: vat, namespace: cider, labels: {app: vat}}
spec:
  containers: [{name: main, image: vat}]
