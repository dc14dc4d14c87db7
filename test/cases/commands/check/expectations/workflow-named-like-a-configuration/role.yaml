# read => allowed, write => denied
# old value => None
# - get pods --as ada => denied
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: lab}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
