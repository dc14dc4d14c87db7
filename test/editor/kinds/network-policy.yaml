# explain: 192.0.2.7 -> shop/(app=web) TCP 80
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app: web
  ingress:
    - ports:
        - protocol: tcp
          port: 80
