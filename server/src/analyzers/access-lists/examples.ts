/**
 * Builds the YAML of an example role for a lint rule's documentation. Each item of `rules` is the YAML of one RBAC
 * rule, without the leading dash.
 */
export function roleExample(rules: readonly string[], { kind = 'ClusterRole', name = 'shop-operator' } = {}): string {
  const namespace = kind === 'Role' ? '\n  namespace: shop' : ''
  const items = rules.map(rule => `  - ${rule.trim().replaceAll('\n', '\n    ')}\n`).join('')
  return `apiVersion: rbac.authorization.k8s.io/v1
kind: ${kind}
metadata:
  name: ${name}${namespace}
rules:
${items}`
}

/** A rule for resources; the lists are flow sequences. */
export const roleRuleExample = (apiGroups: string, resources: string, verbs: string, resourceNames = ''): string =>
  [
    `apiGroups: ${apiGroups}`,
    `resources: ${resources}`,
    ...(resourceNames === '' ? [] : [`resourceNames: ${resourceNames}`]),
    `verbs: ${verbs}`,
  ].join('\n')

/** A binding for a rule's page; `subject` and `roleRef` are flow mappings. */
export function bindingExample(
  subject: string,
  roleRef = '{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}',
  { kind = 'RoleBinding', name = 'readers' } = {},
): string {
  const namespace = kind === 'RoleBinding' ? '\n  namespace: shop' : ''
  return `apiVersion: rbac.authorization.k8s.io/v1
kind: ${kind}
metadata:
  name: ${name}${namespace}
roleRef: ${roleRef}
subjects:
  - ${subject}
`
}

/** One file with several documents. */
export const joinDocuments = (...documents: string[]): string => documents.join('---\n')

/** Such a rule needs RequestReceived, which is the only event of a patch in YAML. */
const logsPatchBodies = (rule: string): boolean =>
  rule.includes('level: Request') && !/verbs:(?!.*patch)|nonRes/.test(rule)

/** An audit policy for a rule's page; each of `rules` is the YAML of one rule, without the dash on its first line. */
export const auditPolicyExample = (...rules: string[]): string => `apiVersion: audit.k8s.io/v1
kind: Policy
${rules.some(logsPatchBodies) ? '' : 'omitStages: [RequestReceived]\n'}rules:
${rules.map(rule => `  - ${rule.replaceAll('\n', '\n    ')}\n`).join('')}`

/** A policy with a rule for these entries of `resources`, and a last rule for everything else. */
export function auditResourcesExample(
  entries: readonly string[],
  { level = 'RequestResponse', last = 'Metadata' } = {},
): string {
  const items = entries.map(entry => `\n  - ${entry.replaceAll('\n', '\n    ')}`).join('')
  return auditPolicyExample(`level: ${level}\nresources:${items}`, `level: ${last}`)
}
