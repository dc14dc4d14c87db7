{{- include "library.checks" . }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kiln}
spec:
  podSelector: {}
  ingress:
    - from: [{podSelector: {}}]
      {{- if .Values.limit }}
      prots: [{port: 80}]
      {{- end }}
