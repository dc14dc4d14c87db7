apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: hub }
spec:
  podSelector: { matchLabels: { app: hub } }
  ingress:
    - from:
        - podSelector:
            matchLabels:
              role: crane
              release: {{ .Release.Name }}
