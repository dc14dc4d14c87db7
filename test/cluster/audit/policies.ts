/** The policies under which the sample requests are sent. */
import { readdirSync, readFileSync } from 'node:fs'
import type { Random } from '../../support/random.ts'
import { SENDERS } from './logged-cluster.ts'
import { formatPolicy, type PolicyRule } from './merge-policies.ts'
import { pick } from './pick.ts'

const LEVELS = ['None', 'Metadata', 'Request', 'RequestResponse']

const EXAMPLES = new URL('../../../examples/audit-policies/', import.meta.url)

/** The first ones log each request at each level, so that no known difference depends on the seed. */
export const FIXED_POLICIES: readonly string[] = [
  ...LEVELS.map(level => formatPolicy({ rules: [{ level }] })),
  formatPolicy({ omitStages: ['RequestReceived'], omitManagedFields: true, rules: [{ level: 'RequestResponse' }] }),
  ...readdirSync(EXAMPLES)
    .filter(name => name.endsWith('.yaml'))
    .map(name => readFileSync(new URL(name, EXAMPLES), 'utf8')),
]

type Choices = Readonly<Record<string, readonly unknown[]>>

const STAGES: Choices = { omitStages: ['RequestReceived', 'ResponseStarted', 'ResponseComplete'] }

const CONDITIONS: Choices = {
  users: SENDERS.map(({ name }) => name),
  userGroups: ['dev', 'system:nodes', 'system:serviceaccounts', 'system:authenticated', '*'],
  verbs: ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection', 'post', '*'],
}

/** A rule cannot have both. */
const TARGETS: readonly Choices[] = [
  { nonResourceURLs: ['*', '/api', '/api*', '/apis/*', '/healthz', '/healthz*', '/version'] },
  {
    namespaces: ['default', 'kube-system', '', '*'],
    resources: [
      { group: '' },
      { group: 'apps' },
      { group: 'rbac.authorization.k8s.io', resources: ['*'] },
      { group: '', resources: ['secrets', 'configmaps'] },
      { group: '', resources: ['configmaps', 'secrets'], resourceNames: ['old', 'new'] },
      ...['pods', 'pods/*', 'pods/log', '*/status', 'namespaces'].map(one => ({ group: '', resources: [one] })),
    ],
  },
]

export function generatePolicy(random: Random): string {
  const repeat = <T>(most: number, create: () => T): T[] => Array.from({ length: 1 + random(most) }, create)
  const chooseLists = (choices: Choices) =>
    Object.fromEntries(
      Object.entries(choices)
        .filter(() => random(5) < 2)
        .map(([key, values]) => [key, repeat(2, () => pick(random, values))]),
    )
  const chooseOmissions = () => ({
    ...chooseLists(STAGES),
    ...(random(2) === 0 && { omitManagedFields: random(2) === 0 }),
  })
  const generateRule = (): PolicyRule => ({
    level: pick(random, LEVELS),
    ...chooseLists({ ...CONDITIONS, ...pick(random, TARGETS) }),
    ...chooseOmissions(),
  })
  return formatPolicy({ ...chooseOmissions(), rules: repeat(8, generateRule) })
}
