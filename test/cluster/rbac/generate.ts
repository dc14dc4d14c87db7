/** Generates random RBAC scenarios from a small vocabulary, so that rules and requests often almost match. */
import type { Random } from '../../support/random.ts'
import type { AccessRequest, RbacObject, Rule, Scenario, Selector, Subject } from './scenario.ts'
import { CUSTOM_GROUP, MISSING_ROLE, NAMESPACES } from './scenario.ts'

const VERBS = ['get', 'list', 'create', 'patch', 'deletecollection']
const NAMES = ['web', 'db']
const TARGETS = [
  { resource: 'pods' },
  { resource: 'pods', subresource: 'log' },
  { resource: 'pods', subresource: 'exec' },
  { resource: 'secrets' },
  { resource: 'nodes' },
  { apiGroup: 'apps', resource: 'deployments' },
  { apiGroup: 'apps', resource: 'deployments', subresource: 'scale' },
  { apiGroup: CUSTOM_GROUP, resource: 'pods' },
]
const PATHS = ['/healthz', '/healthz/etcd', '/metrics', '/metrics/slis', '/logs', '/logs/', '/apis/apps', '/version']

/** Some of these only look like wildcards. */
const RESOURCES = ['*', '*/scale', '*/log', 'pods/*', '*/*', 'pods', 'pods/log', 'pods/exec', 'secrets', 'deployments']
const URLS = ['*', '/healthz', '/healthz/*', '/metrics*', '/logs/*', '/*/etcd']

const SUBJECTS: readonly Subject[] = [
  { kind: 'User', name: 'ann' },
  { kind: 'User', name: 'sales' },
  { kind: 'User', name: 'system:serviceaccount:lab:robot' },
  { kind: 'Group', name: 'sales' },
  { kind: 'Group', name: 'system:authenticated' },
  { kind: 'Group', name: 'system:serviceaccounts:shop' },
  { kind: 'ServiceAccount', name: 'robot', namespace: 'shop' },
]

/** Only a RoleBinding can have this subject, which is then in its namespace. */
const LOCAL_ACCOUNT: Subject = { kind: 'ServiceAccount', name: 'robot' }

const USERS = [
  { user: 'ann', groups: ['system:authenticated'] },
  { user: 'Ann', groups: ['sales', 'system:authenticated'] },
  ...NAMESPACES.map(namespace => ({
    user: `system:serviceaccount:${namespace}:robot`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
  })),
]

/** Each of these has a default binding, or needs none. */
const DEFAULT_USERS = [
  { user: 'system:anonymous', groups: ['system:unauthenticated'] },
  { user: 'root', groups: ['system:masters'] },
  { user: 'probe', groups: ['system:monitoring'] },
  { user: 'system:kube-scheduler' },
  { user: 'system:serviceaccount:kube-system:deployment-controller' },
]

const pick = <T>(random: Random, values: readonly T[]): T => values[random(values.length)] as T

const repeat = <T>(count: number, create: () => T): T[] => Array.from({ length: count }, create)

const pickSome = <T>(random: Random, values: readonly T[]): T[] => repeat(1 + random(3), () => pick(random, values))

function generateRules(random: Random, kind: 'Role' | 'ClusterRole'): Rule[] {
  return repeat(1 + random(3), () => {
    const verbs = pickSome(random, [...VERBS, '*', 'GET'])
    if (kind === 'ClusterRole' && random(4) === 0) return { verbs, nonResourceURLs: pickSome(random, URLS) }
    const names = random(3) === 0 && { resourceNames: pickSome(random, [...NAMES, '*', '']) }
    return { verbs, apiGroups: pickSome(random, ['', 'apps', '*']), resources: pickSome(random, RESOURCES), ...names }
  })
}

function generateRequest(random: Random): AccessRequest {
  const user = pick(random, random(8) === 0 ? DEFAULT_USERS : USERS)
  if (random(6) === 0) return { ...user, verb: pick(random, ['get', 'patch']), path: pick(random, PATHS) }
  const [name, namespace] = [pick(random, [...NAMES, '']), pick(random, [...NAMESPACES, ''])]
  return { ...user, verb: pick(random, VERBS), ...pick(random, TARGETS), name, namespace }
}

/** Adds Roles, bindings and requests to ClusterRoles. Both namespaces have a Role of the same name. */
function completeScenario(random: Random, clusterRoles: readonly RbacObject[], others: readonly string[]): Scenario {
  const names = [...clusterRoles.map(({ metadata }) => metadata.name), ...others]
  const pickClusterRole = () => ({ kind: 'ClusterRole', name: pick(random, names) })
  const namespaced = NAMESPACES.flatMap((namespace): RbacObject[] => [
    { kind: 'Role', metadata: { name: 'plain-a', namespace }, rules: generateRules(random, 'Role') },
    ...[{ kind: 'Role', name: 'plain-a' }, pickClusterRole()].map((roleRef, index) => ({
      kind: 'RoleBinding' as const,
      metadata: { name: `binding-${index}`, namespace },
      roleRef,
      subjects: pickSome(random, [...SUBJECTS, LOCAL_ACCOUNT]),
    })),
  ])
  const clusterWide = repeat(2, pickClusterRole).map((roleRef, index) => ({
    kind: 'ClusterRoleBinding' as const,
    metadata: { name: `binding-${index}` },
    roleRef,
    subjects: pickSome(random, SUBJECTS),
  }))
  return {
    objects: [...clusterRoles, ...namespaced, ...clusterWide],
    requests: repeat(100, () => generateRequest(random)),
  }
}

const generateClusterRole = (random: Random, name: string, labels: Record<string, string> = {}): RbacObject => ({
  kind: 'ClusterRole',
  metadata: { name, labels },
  rules: generateRules(random, 'ClusterRole'),
})

/** The default roles view, edit and admin are not among these, because they are empty without the controller. */
export function generatePlainScenario(random: Random): Scenario {
  const roles = ['plain-a', 'plain-b', 'plain-c'].map(name => generateClusterRole(random, name))
  const defaultRole = pick(random, ['cluster-admin', 'system:aggregate-to-edit', 'system:node', 'system:monitoring'])
  return completeScenario(random, roles, [defaultRole, MISSING_ROLE])
}

/** No roles select each other, because what they keep then depends on the controller's timing. */
export function generateAggregatedScenario(random: Random): Scenario {
  const pickTeam = () => pick(random, ['sales', 'support'])
  const pickLabels = (tier: string) => ({
    tier,
    team: pickTeam(),
    [`rbac.authorization.k8s.io/aggregate-to-${pick(random, ['view', 'edit', 'admin'])}`]: pick(random, ['true', 'no']),
  })
  const selectTeam = (tier: string): Selector => ({
    matchLabels: { tier },
    matchExpressions: [{ key: 'team', operator: pick(random, ['In', 'NotIn'] as const), values: [pickTeam()] }],
  })
  const aggregate = (role: RbacObject, ...clusterRoleSelectors: Selector[]): RbacObject => ({
    ...role,
    ...(random(2) === 0 && { rules: [] }),
    aggregationRule: { clusterRoleSelectors },
  })
  // Only one role selects nothing, so its name in an answer shows that cause.
  const base = { matchLabels: { tier: 'base' } }
  const roles = [
    generateClusterRole(random, 'plain-a', base.matchLabels),
    ...['plain-b', 'plain-c'].map(name => generateClusterRole(random, name, pickLabels('low'))),
    aggregate(generateClusterRole(random, 'middle', pickLabels('middle')), base, selectTeam('low')),
    aggregate(generateClusterRole(random, 'top'), selectTeam('middle'), base),
    aggregate(generateClusterRole(random, 'selects-nothing'), selectTeam('none')),
  ]
  return completeScenario(random, roles, ['middle', 'top', 'view', 'edit', 'admin'])
}
