{{- if .Values.enabled }}
apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  name: p
spec:
  endpointSelector: {}
  {{- with .Values.egress }}
  egress:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- if not .Values.egress }}
{{- fail "egress is required" }}
{{- end }}
{{- end }}
