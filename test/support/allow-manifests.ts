/** Short manifests. `place` is "shop/web", or "web" without a namespace. */
export function manifest(apiVersion: string, kind: string, place: string, rest = '', metadata = ''): string {
  const [name, namespace] = place.split('/').reverse()
  const inNamespace = namespace ? `  namespace: ${namespace}\n` : ''
  return `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: ${name}\n${inNamespace}${metadata}${rest}\n`
}

const nameIn = (place: string) => place.split('/').at(-1)

export const workload = (place: string, pod = '') =>
  manifest(
    'apps/v1',
    'Deployment',
    place,
    `spec:
  selector: { matchLabels: { app: ${nameIn(place)} } }
  template:
    metadata: { labels: { app: ${nameIn(place)} } }
    spec:
      containers: [{ name: main, image: app, ports: [{ containerPort: 8080 }] }]
      ${pod}`,
  )

export const service = (place: string, app: string) =>
  manifest('v1', 'Service', place, `spec: { selector: { app: ${app} }, ports: [{ port: 80, targetPort: 8080 }] }`)

export const denyAll = (place: string, types = 'Ingress') =>
  manifest('networking.k8s.io/v1', 'NetworkPolicy', place, `spec:\n  podSelector: {}\n  policyTypes: [${types}]`)

const RBAC = 'rbac.authorization.k8s.io/v1'

/** A Role and its binding. */
export const granted = (place: string, rule: string, subjects: string, metadata = '') =>
  manifest(RBAC, 'Role', place, `rules:\n  - ${rule}`, metadata) +
  manifest(RBAC, 'RoleBinding', place, `roleRef: { kind: Role, name: ${nameIn(place)} }\nsubjects: [${subjects}]`)

const listOf = (items: readonly string[]) => items.map(item => `\n    - ${item}`).join('')

export const podsWith = (app: string) => `{ pods: { podSelector: { matchLabels: { app: ${app} } } } }`

/** A ClusterNetworkPolicy with ingress rules for the pods with app=db. */
export const admin = (tier: string, priority: number, ...rules: string[]) =>
  manifest(
    'policy.networking.k8s.io/v1alpha2',
    'ClusterNetworkPolicy',
    'guard',
    `spec:\n  tier: ${tier}\n  priority: ${priority}\n  subject: ${podsWith('db')}\n  ingress:${listOf(rules)}`,
  )

export const cilium = (app: string, section: string, ...rules: string[]) =>
  manifest(
    'cilium.io/v2',
    'CiliumNetworkPolicy',
    `shop/${app}`,
    `spec:\n  endpointSelector: { matchLabels: { app: ${app} } }\n  ${section}:${listOf(rules)}`,
  )
