/** Small files whose presence shows in an answer, because each one binds a user of its own. */

const RBAC = 'rbac.authorization.k8s.io'

export const role = (name: string, resources: string): string => `apiVersion: ${RBAC}/v1
kind: ClusterRole
metadata: {name: ${name}}
rules:
  - {apiGroups: [""], resources: [${resources}], verbs: [get]}
`

/** Lets a user do what the ClusterRole "reader" allows. */
export const binding = (user: string): string => `apiVersion: ${RBAC}/v1
kind: ClusterRoleBinding
metadata: {name: "${user}"}
roleRef: {apiGroup: ${RBAC}, kind: ClusterRole, name: reader}
subjects: [{apiGroup: ${RBAC}, kind: User, name: "${user}"}]
`

/** The files of a chart in `folder`, whose values name the user. */
export const chart = (folder: string, user: string): Record<string, string> => ({
  [`${folder}/Chart.yaml`]: 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  [`${folder}/values.yaml`]: `user: ${user}\n`,
  [`${folder}/templates/binding.yaml`]: binding('{{ .Values.user }}'),
})

/** A Go file whose marker has a misspelled verb. */
export const GO_FILE = 'package main\n\n// +kubebuilder:rbac:groups="",resources=pods,verbs=lisst\n\nfunc main() {}\n'
