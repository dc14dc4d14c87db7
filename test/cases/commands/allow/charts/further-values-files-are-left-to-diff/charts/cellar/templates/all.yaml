apiVersion: v1
kind: ServiceAccount
metadata: {name: taster}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: taster}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: taster}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: taster}
subjects:
  - {kind: ServiceAccount, name: taster}
{{- range .Values.users }}
  - {kind: User, name: {{ . }}}
{{- end }}
