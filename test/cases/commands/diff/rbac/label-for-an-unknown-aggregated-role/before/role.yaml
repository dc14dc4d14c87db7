apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: extra
  labels: {rbac.example.com/aggregate-to-manager: "true"}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [get]}
