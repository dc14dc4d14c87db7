/** The allowed callers of each of twelve workloads. Egress is unrestricted. */
const CALLERS: Record<string, string[]> = {
  storefront: [],
  'order-management': ['storefront'],
  'personalized-offers': ['storefront'],
  banners: ['storefront'],
  basket: ['storefront', 'order-management'],
  'basket-cache': ['basket'],
  'exchange-rates': ['storefront', 'order-management'],
  delivery: ['storefront', 'order-management'],
  inventory: ['storefront', 'order-management', 'personalized-offers'],
  invoices: ['order-management'],
  mailer: ['order-management'],
  reports: ['invoices'],
}

/** A Deployment, and a policy for it with this spec. */
export function writeWorkload(namespace: string, name: string, spec: object): string {
  const [metadata, labels] = [{ name, namespace }, { app: name }]
  const policySpec = { podSelector: { matchLabels: labels }, ...spec }
  const deploymentSpec = { selector: { matchLabels: labels }, template: { metadata: { labels } } }
  return [
    { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec: policySpec },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: deploymentSpec },
  ]
    .map(object => `---\n${JSON.stringify(object, undefined, 1)}\n`)
    .join('')
}

/** Each workload has a port of its own, from 8000. */
export const writeMall = (namespace = 'mall', prefix = ''): string =>
  Object.entries(CALLERS)
    .map(([name, callers], i) => {
      const from = callers.map(caller => ({ podSelector: { matchLabels: { app: prefix + caller } } }))
      return writeWorkload(namespace, prefix + name, { ingress: [{ from, ports: [{ port: 8000 + i }] }] })
    })
    .join('')
