apiVersion: v1
kind: Pod
metadata:
  name: sifter
  namespace: mill
  labels:
    app: sifter
spec:
  containers:
    - name: main
      image: example.com/sifter
---
apiVersion: v1
kind: Pod
metadata:
  name: silo
  namespace: mill
  labels:
    app: silo
spec:
  containers:
    - name: main
      image: example.com/silo
      args: ["--admin-port=7410"]
      ports:
        - containerPort: 7400
---
apiVersion: v1
kind: Service
metadata:
  name: silo
  namespace: mill
spec:
  selector: {app: silo}
  ports: [{port: 7400}]
