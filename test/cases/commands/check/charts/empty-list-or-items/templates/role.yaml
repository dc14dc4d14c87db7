apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: d}
rules:
{{- if not (include "kiln.reads" .) }}
  []
{{- end }}
{{- if .Values.read }}
  - apiGroups: [""]
    resources: [pods]
    verb: [get]
{{- end }}
