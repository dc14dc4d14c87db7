{{- if .Values.policy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mill
spec:
  podSelector: {}
  ingress:
    - ports:
        - port: 80
        {{- if .Values.policy.metrics }}
        - port: {{ include "mill.metricsPort" . }}
        {{- end }}
{{- end }}
