import type { Template } from '../../contract/editing.ts'

const object = (kind: string, name: string, rest: string, metadata = ''): string =>
  `apiVersion: rbac.authorization.k8s.io/v1
kind: ${kind}
metadata:
  name: ${name}
${indentLines(metadata)}${rest}`

const indentLines = (lines: string): string => lines.replaceAll(/^(?=.)/gm, '  ')

const NAMESPACE = `namespace: \${2:shop}
`

const ACCOUNT = `\${3:web}`

/** Builds the snippet of a binding for a service account. `role` is a kind and a name, such as "Role reader". */
const binding = (kind: 'RoleBinding' | 'ClusterRoleBinding', name: string, role: string, account = ACCOUNT): string =>
  object(
    kind,
    name,
    `roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ${role.split(' ')[0]}
  name: ${role.split(' ')[1]}
subjects:
  - kind: ServiceAccount
    name: ${account}
    namespace: \${2:shop}
`,
    kind === 'RoleBinding' ? NAMESPACE : '',
  )

const READER = `rules:
  - apiGroups: [""]
    resources: [\${4:pods, pods/log}]
    verbs: [\${5:get, list, watch}]
`

const NAME = `\${1:pod-reader}`

/** Builds the snippet of a Role and its binding, which the label-permission webhook limits to the bucket `name`. */
const tenant = (name: string): string =>
  [
    object(
      'Role',
      name,
      `rules:
  - apiGroups: [batch.sdewan.akraino.org]
    resources: [\${4:mwan3policies, mwan3rules}]
    verbs: [get, list, watch, create, update, patch, delete]
`,
      `${NAMESPACE}annotations:
  sdewan-bucket-type-permission: |
    {
      "mwan3*": ["${name}"]
    }
`,
    ),
    binding('RoleBinding', name, `Role ${name}`, name),
  ].join('---\n')

/** Complete roles and bindings as templates; also in snippets/rbac.json. */
export const TEMPLATES: readonly Template[] = [
  {
    label: 'Role, for a service account',
    documentation: 'A role that can read pods and their logs in one namespace, and its binding.',
    snippet: `${object('Role', NAME, READER, NAMESPACE)}---\n${binding('RoleBinding', NAME, `Role ${NAME}`)}`,
  },
  {
    label: 'Role, for two tenants by sdewan-bucket-type',
    documentation:
      'Two roles in one namespace, each limited to writing objects with its own label. Needs the SD-EWAN webhook.',
    snippet: [tenant(`\${1:app-intent}`), tenant(`\${3:k8s-service}`)].join('---\n'),
  },
  {
    label: 'ClusterRole, for a service account',
    documentation: 'A role that can read pods and their logs in every namespace, and its binding.',
    snippet: `${object('ClusterRole', NAME, READER)}---\n${binding('ClusterRoleBinding', NAME, `ClusterRole ${NAME}`)}`,
  },
  {
    label: 'ClusterRole, aggregated',
    documentation: 'A ClusterRole that aggregates all ClusterRoles with a label, and one such ClusterRole.',
    snippet: [
      object(
        'ClusterRole',
        `\${1:monitoring}`,
        `aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        rbac.example.com/aggregate-to-\${1:monitoring}: "true"
rules: []
`,
      ),
      object(
        'ClusterRole',
        `\${1:monitoring}-\${2:endpoints}`,
        `rules:
  - apiGroups: [""]
    resources: [\${3:services, endpoints, pods}]
    verbs: [get, list, watch]
`,
        `labels:
  rbac.example.com/aggregate-to-\${1:monitoring}: "true"
`,
      ),
    ].join('---\n'),
  },
  {
    label: 'ClusterRole, for custom resources in view',
    documentation: 'Adds read access to custom resources to the default roles view, edit and admin.',
    snippet: object(
      'ClusterRole',
      `\${1:baskets}-view`,
      `rules:
  - apiGroups: [\${2:shop.example.com}]
    resources: [\${1:baskets}]
    verbs: [get, list, watch]
`,
      `labels:
  rbac.authorization.k8s.io/aggregate-to-view: "true"
`,
    ),
  },
  {
    label: 'RoleBinding, to a built-in role',
    documentation: 'Grants a group a built-in role (view, edit or admin) in one namespace.',
    snippet: object(
      'RoleBinding',
      `\${1:developers}`,
      `roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: \${3|view,edit,admin|}
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: \${1:developers}
`,
      NAMESPACE,
    ),
  },
]
