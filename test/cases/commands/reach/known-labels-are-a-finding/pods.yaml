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
---
apiVersion: v1
kind: Pod
metadata: {name: tap-0, namespace: cider, labels: {app: tap-0}}
spec:
  containers: [{name: main, image: tap-0}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-1, namespace: cider, labels: {app: tap-1}}
spec:
  containers: [{name: main, image: tap-1}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-2, namespace: cider, labels: {app: tap-2}}
spec:
  containers: [{name: main, image: tap-2}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-3, namespace: cider, labels: {app: tap-3}}
spec:
  containers: [{name: main, image: tap-3}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-4, namespace: cider, labels: {app: tap-4}}
spec:
  containers: [{name: main, image: tap-4}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-5, namespace: cider, labels: {app: tap-5}}
spec:
  containers: [{name: main, image: tap-5}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-6, namespace: cider, labels: {app: tap-6}}
spec:
  containers: [{name: main, image: tap-6}]
---
apiVersion: v1
kind: Pod
metadata: {name: tap-7, namespace: cider, labels: {app: tap-7}}
spec:
  containers: [{name: main, image: tap-7}]
