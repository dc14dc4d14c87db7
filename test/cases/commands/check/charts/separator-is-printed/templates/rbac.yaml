{{- range .Values.zones }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: b}
rules: []
{{ print "---" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: b}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: b}
subjects: [{kind: User, name: a}]
{{ print "---" }}
{{- end }}
