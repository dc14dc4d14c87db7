import assert from 'node:assert/strict'
import { test } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { check, explain, permissions, whoMay } from '../../../server/src/index.ts'

const object = (kind: string, metadata: string, rest: string): string =>
  `---\napiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {${metadata}}\n${rest}\n`

const binding = (name: string, role: string): string =>
  object(
    'ClusterRoleBinding',
    `name: ${name}`,
    `roleRef: {kind: ClusterRole, name: ${role}}\nsubjects: [{kind: User, name: ada}]`,
  )

const manyOf = (length: number, write: (i: number) => string): string =>
  Array.from({ length }, (_, i) => write(i)).join('')

const filesOf = (...parts: string[]) => [{ uri: 'roles.yaml', text: parts.join('') }]
const ruleFor = (resource: string): string => `{apiGroups: [""], resources: [${resource}], verbs: [list]},`

function chainOf(depth: number) {
  const role = (i: number, rest: string) => object('ClusterRole', `name: r${i}, labels: {level: l${i}}`, rest)
  const selecting = (i: number) =>
    role(i, `aggregationRule: {clusterRoleSelectors: [{matchLabels: {level: l${i + 1}}}]}`)
  return filesOf(manyOf(depth, selecting), role(depth, `rules: [${ruleFor('pods')}]`), binding('b', 'r0'))
}

test('answers say so if roles aggregate too much', () => {
  const request = 'list pods -A --as ada'
  const answersFor = (files: ReturnType<typeof filesOf>) => [
    ...explain(files, request).flatMap(({ kind, outcome }) => (kind === 'rbac' ? [outcome] : [])),
    permissions(files, { user: 'ada' }),
    whoMay(files, request),
  ]
  const { depth } = INPUT_LIMITS.aggregation
  const reasonsAt = (levels: number) => answersFor(chainOf(levels)).map(({ dependsOn }) => dependsOn.join())
  assert.deepEqual(reasonsAt(depth), ['', '', ''])
  for (const reason of reasonsAt(depth + 1)) assert.match(reason, /ClusterRole r0, which aggregates too many/)
})

test('a list of permissions says how many it leaves out', () => {
  const role = object('ClusterRole', 'name: r', `rules: [${manyOf(200, i => ruleFor(`r${i}`))}]`)
  const bindings = manyOf(INPUT_LIMITS.listedPermissions / 200 + 1, i => binding(`b${i}`, 'r'))
  const { dependsOn } = permissions(filesOf(role, bindings), { user: 'ada' })
  assert.deepEqual(dependsOn, ['200 more permissions, for which the list is too long'])
})

test('a misspelled role is found among any number of others', () => {
  const role = (name: string) => object('ClusterRole', `name: ${name}`, `rules: [${ruleFor('pods')}]`)
  const files = filesOf(
    manyOf(600, i => role(`r${i}`)),
    role('reader'),
    binding('b', 'raeder'),
  )
  assert.match(check(files).find(({ rule }) => rule === 'rbac/role-not-found')?.message ?? '', /reader/)
})

test('a problem says so if a rule has too many pairs of a group and a resource', () => {
  const groups = manyOf(INPUT_LIMITS.resourcePairs / 100 + 1, i => `g${i}.example.com,`)
  const rule = `{apiGroups: [${groups}], resources: [${manyOf(100, i => `r${i},`)}], verbs: [get]}`
  const messages = check(filesOf(object('ClusterRole', 'name: r', `rules: [${rule}]`))).map(({ message }) => message)
  assert.match(messages.join(), /^The entries of this rule are not checked/)
})
