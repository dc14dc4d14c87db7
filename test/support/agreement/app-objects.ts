/** The objects of a generated app: its account, its pods, its grants and its NetworkPolicies. */
import { granted, manifest, workload } from '../allow-manifests.ts'
import { account, ifValue, ingressPolicy } from '../small-projects.ts'

export interface App {
  readonly name: string
  readonly namespace: string
  /** The role of a ClusterRoleBinding. */
  readonly clusterRole: RoleName | undefined
  /** The role of a RoleBinding, and its namespace if that is not the app's. */
  readonly role: RoleName | undefined
  readonly roleNamespace: string | undefined
  /** The subject of both bindings. */
  readonly subject: keyof typeof SUBJECTS
  /** Whom the policy of the switch "isolate" admits. */
  readonly peer: Peer
  /** In a chart, that policy is only rendered if the cluster has this API. */
  readonly api: string | undefined
}

export type RoleName = keyof typeof RULES
export type Peer = keyof typeof PEERS
export type Switch = (typeof SWITCHES)[number]

const RBAC = 'rbac.authorization.k8s.io/v1'

/** A default role has no rule here. The last two rules are steps on a path to cluster-admin. */
export const RULES = {
  'cluster-admin': undefined,
  edit: undefined,
  secrets: '{ apiGroups: [""], resources: [secrets], verbs: [get, list] }',
  leases: '{ apiGroups: [coordination.k8s.io], resources: [leases], verbs: [update] }',
  tokens: '{ apiGroups: [""], resources: [serviceaccounts/token], verbs: [create] }',
  pods: '{ apiGroups: [""], resources: [pods], verbs: [create] }',
}

export const SUBJECTS = {
  'own account': (name, namespace) => `{ kind: ServiceAccount, name: ${name}, namespace: ${namespace} }`,
  'account of another app': () => '{ kind: ServiceAccount, name: web, namespace: shop }',
  group: () => '{ kind: Group, name: developers }',
} satisfies Record<string, (name: string, namespace: string) => string>

/** The ingress rules of a policy. */
export const PEERS = {
  'no one': '',
  'own namespace': '{ from: [{ podSelector: {} }] }',
  web: '{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: web } } }], ports: [{ port: 8080 }] }',
  ops: '{ from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ops } } }] }',
  internet: '{ from: [{ ipBlock: { cidr: 0.0.0.0/0 } }], ports: [{ port: 8080 }] }',
}

/** Each switch adds objects. It is a value of a chart, and other files have or lack these objects. */
export const SWITCHES = ['isolate', 'publish', 'readSecrets'] as const

export function printSwitchedObjects({ name, peer }: App, namespace: string, key: Switch): string {
  const place = `${namespace}/${name}-${key.toLowerCase()}`
  if (key === 'readSecrets') return granted(place, RULES.secrets, SUBJECTS['own account'](name, namespace))
  return ingressPolicy(place, name, key === 'isolate' ? PEERS[peer] : '{}')
}

/** `namespace` is the app's namespace as its files write it, which can be a template. */
export function printObjects(app: App, namespace: string, enabled: readonly Switch[]): string {
  const { name, clusterRole, role, roleNamespace, subject } = app
  const subjects = `subjects: [${SUBJECTS[subject](name, namespace)}]`
  const printGrant = (kind: string, prefix: string, roleName: RoleName | undefined): string => {
    if (roleName === undefined) return ''
    const [rule, ownName] = [RULES[roleName], `${name}-${roleName}`]
    const roleRef = rule ? `{ kind: ${kind}, name: ${ownName} }` : `{ kind: ClusterRole, name: ${roleName} }`
    const binding = manifest(RBAC, `${kind}Binding`, prefix + ownName, `roleRef: ${roleRef}\n${subjects}`)
    return rule ? manifest(RBAC, kind, prefix + ownName, `rules: [${rule}]`) + binding : binding
  }
  return [
    account(`${namespace}/${name}`),
    workload(`${namespace}/${name}`, `serviceAccountName: ${name}`),
    printGrant('ClusterRole', '', clusterRole),
    printGrant('Role', `${roleNamespace ?? namespace}/`, role),
    ...enabled.map(key => printSwitchedObjects(app, namespace, key)),
  ].join('')
}

export function printTemplate(app: App): string {
  const namespace = '{{ .Release.Namespace }}'
  const printSwitch = (key: Switch): string => {
    const template = ifValue(key, printSwitchedObjects(app, namespace, key))
    if (key !== 'isolate' || app.api === undefined) return template
    return `{{- if .Capabilities.APIVersions.Has "${app.api}" }}\n${template}{{- end }}\n`
  }
  return printObjects(app, namespace, []) + SWITCHES.map(printSwitch).join('')
}
