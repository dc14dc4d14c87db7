apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kiln}
spec:
  podSelector: {}
  ingress:
    - from:
        {{- if .Values.office }}
        - ipBlock: {cidr: 192.0.2.0/24}
        {{- end }}
        {{- if .Values.neighbors }}
          podSelector: {}
        {{- end }}
