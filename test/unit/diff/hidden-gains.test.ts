import { describe, expect, it } from 'vitest'
import { formatDiffTotals } from '../../../server/src/output/diff/plan.ts'
import { diffAfter, type Files, linesOf, withoutNoEffect } from './project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const READS_SECRETS = expect.stringContaining('read the passwords')

const clusterRole = (name: string, resources: string, metadata = '') => `${RBAC}
kind: ClusterRole
metadata: { name: ${name}, ${metadata} }
rules: [{ apiGroups: [""], resources: [${resources}], verbs: [get] }]
`
const binding = (role: string, account = 'web') => `${RBAC}
kind: ClusterRoleBinding
metadata: { name: ${account} }
roleRef: { kind: ClusterRole, name: ${role} }
subjects: [{ kind: ServiceAccount, name: ${account}, namespace: shop }]
`
const linesAfter = (before: Files, edits: Files) => linesOf(withoutNoEffect(diffAfter(before, edits)))

describe('aggregation', () => {
  const partOf = (role: string, resources: string) => ({
    'part.yaml': clusterRole('part', resources, `labels: { rbac.authorization.k8s.io/aggregate-to-${role}: "true" }`),
  })

  it('shows what view gains, with its danger', () => {
    expect(diffAfter(partOf('view', 'pods'), partOf('view', 'pods, secrets'))).toMatchObject({
      permissions: [{ change: 'gained', subject: { kind: 'ClusterRole', name: 'view' }, danger: READS_SECRETS }],
      notCompared: [],
      notes: [],
    })
  })

  it.each<[string, Files, Files, string[]]>([
    ['only the weakest role', {}, partOf('view', 'nodes'), ['part.yaml:4 Everyone with the role view + get on nodes']],
    ['admin', {}, partOf('admin', 'nodes'), ['part.yaml:4 Everyone with the role admin + get on nodes']],
    ['nothing that the role already has', {}, partOf('edit', 'secrets'), []],
    [
      'a part that moves to a stronger role',
      partOf('view', 'nodes'),
      partOf('edit', 'nodes'),
      ['part.yaml:3 Everyone with the role view - get on nodes'],
    ],
    [
      'a part that is also bound',
      { ...partOf('view', 'pods'), 'binding.yaml': binding('part') },
      partOf('view', 'pods, nodes'),
      ['part.yaml:4 ServiceAccount shop/web, in all namespaces | Everyone with the role view + get on nodes'],
    ],
  ])('lists %s', (_, before, edits, lines) => {
    expect(linesAfter(before, edits)).toEqual(lines)
  })
})

describe('a workload with another account', () => {
  const podAs = (account: string) => ({
    'pod.yaml': `apiVersion: v1\nkind: Pod\nmetadata: { name: app, namespace: shop }\nspec:\n  serviceAccountName: ${account}\n  containers: [{ name: main }]\n`,
  })
  const ACCOUNTS = {
    'web.yaml': `${clusterRole('weak', 'pods, nodes')}---\n${binding('weak')}`,
    'job.yaml': `${clusterRole('strong', 'pods, secrets')}---\n${binding('strong', 'job')}`,
    ...podAs('web'),
  }

  it('gains and loses what the accounts differ in', () => {
    const diff = diffAfter(ACCOUNTS, podAs('job'))
    const title = 'pod.yaml:5 Workload shop/app as ServiceAccount job instead of web, in all namespaces'
    expect(linesOf(diff)).toEqual([`${title} + get on secrets`, `${title} - get on nodes`])
    expect(diff.permissions[0]).toMatchObject({ danger: READS_SECRETS, accounts: { before: 'web', after: 'job' } })
  })

  it('has no change if both have the same role', () => {
    expect(formatDiffTotals(diffAfter({ ...ACCOUNTS, 'job.yaml': binding('weak', 'job') }, podAs('job')))).toBe(
      'No change in permissions, connections, audit policies or CSIDrivers',
    )
  })

  it('may gain anything from a role that no file has', () => {
    const [gain] = diffAfter({ ...ACCOUNTS, 'job.yaml': binding('elsewhere', 'job') }, podAs('job')).permissions
    expect(gain).toMatchObject({ change: 'gained', dependsOn: [expect.stringContaining('elsewhere')] })
  })
})

describe('a default role that the files replace', () => {
  const emptied = (metadata = '') => ({
    'role.yaml': `${RBAC}\nkind: ClusterRole\nmetadata: { name: cluster-admin, ${metadata} }\nrules: []\n`,
  })
  const BOUND = { 'binding.yaml': binding('cluster-admin') }
  const gainsOf = (before: Files, edits: Files) =>
    diffAfter(before, edits).permissions.filter(({ change }) => change === 'gained')

  it('still grants its default rules', () => {
    expect(gainsOf({}, { ...emptied(), ...BOUND })[0]).toMatchObject({
      subject: { name: 'web' },
      danger: expect.stringContaining('do everything'),
    })
  })

  it('does not if autoupdate is off', () => {
    const role = emptied('annotations: { rbac.authorization.kubernetes.io/autoupdate: "false" }')
    expect(gainsOf({}, { ...role, ...BOUND })).toEqual([])
  })

  it('is only a loss for those who had it', () => {
    expect(new Set(diffAfter(BOUND, emptied()).permissions.map(({ change }) => change))).toEqual(new Set(['lost']))
  })
})
