import assert from 'node:assert/strict'
import { it } from 'vitest'
import { groupCoverageRows } from '../../../server/src/features/query/coverage-rows.ts'
import { check, coverage, diff } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'
import { linesOf } from '../diff/project.ts'

const policy = (rules: string) => ({
  uri: 'policy.yaml',
  text: `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [${rules}]`,
})

for (const condition of ['userGroups: ["system:masters"]', 'namespaces: [kube-system]']) {
  it(`Each operation in a namespace shows both sides of a rule with ${condition}`, () => {
    const found = coverage(policy(`{ level: None, ${condition} }, { level: Metadata }`))
    assert(found)
    const all = [...found.operations, ...found.exceptions]
    for (const { id } of found.operations.filter(({ request }) => /-n (shop|kube-system) --as alice/.test(request)))
      assert.equal(new Set(all.filter(one => one.id === id).map(({ level }) => level)).size, 2, id)
  })
}

it('A row says what the events of each request contain', () => {
  const found = coverage(policy('{ level: RequestResponse }'))
  assert(found)
  const rows = groupCoverageRows(found).flatMap(([, rows]) => rows)
  assert.match(rows[0]?.requests[0] ?? '', /pods\/exec .*: logs metadata$/)
  assert.match(rows.find(({ title }) => title === 'Read a Secret')?.requests[0] ?? '', /logs the response body$/)
})

it('Changes start with lost events, and their examples are real requests', () => {
  const after = policy(
    '{ level: Request, resources: [{ resources: [pods] }] }, { level: None, verbs: [watch], resources: [{ group: rbac.authorization.k8s.io }] }, { level: Metadata }',
  )
  const [lost, more] = diff([after], [policy('{ level: Metadata }')]).audit
  assert.deepEqual([lost?.after.level, more?.after.level], ['None', 'Request'])
  assert.match(lost?.request.resource ?? '', /role/)
  assert.equal(lost?.request.name, undefined)
})

const rowsOf = (rules: string) =>
  groupCoverageRows(coverage(policy(rules)) ?? assert.fail()).flatMap(([, rows]) => rows)

for (const [rule, example] of [
  ['None, namespaces: [prod]', /-n prod/],
  ['None, userGroups: [developers]', /--as-group developers/],
  ['Request, verbs: [get], omitStages: [RequestReceived, ResponseComplete]', /^get /],
] as const) {
  it(`The table shows what is not logged because of level: ${rule}`, () => {
    const row = rowsOf(`{ level: ${rule} }, { level: Metadata }`).find(({ level }) => level === 'None')
    assert.match(row?.requests[0] ?? '', example)
  })
}

const compared = (old: string, now: string) => linesOf(diff([policy(now)], [policy(old)]))

it('A change at the same level says what differs', () => {
  const exampleFor = (field: string) => compared('{ level: Request }', `{ level: Request, ${field} }`)[0] ?? ''
  assert.match(exampleFor('omitStages: [RequestReceived]'), /with no event at RequestReceived$/)
  assert.match(exampleFor('omitManagedFields: true'), /with no managed fields$/)
})

it('A change of template code or of a further policy is shown', () => {
  const plain = '{ level: Metadata }'
  const template = (value: string) => `{ level: None, users: ["{{ .Values.${value} }}"] }, ${plain}`
  const second = (level: string) => `${plain}]\n---\n${policy(`{ level: ${level} }`).text.slice(0, -1)}`
  for (const [old, now] of [
    [plain, template('a')],
    [template('a'), plain],
    [template('a'), template('b')],
    [second('Metadata'), second('None')],
  ] as const) {
    assert.match(
      compared(old, now).join(),
      now.includes('---') ? /not logged \(rule 1\) now/ : /\? changes an audit policy \| .*template code/,
      now,
    )
    assert.deepEqual(compared(now, now), [], now)
  }
})

it('The fix for a blind spot only changes requests that were dropped', () => {
  const baseline = policy('{ level: None, userGroups: ["system:masters"] }, { level: Request }')
  const fix = check([baseline]).find(({ rule }) => rule === 'audit/blind-spot')?.fixes[0]
  const changes = diff([{ ...baseline, text: withEdits(baseline.text, fix?.edits ?? []) }], [baseline]).audit
  assert.deepEqual(
    changes.map(({ before }) => before.level),
    ['None'],
  )
})

const teams = Array.from({ length: 30 }, (_, i) => `team-${i}`)
for (const [logged, dropped] of [
  ['users: [alice]', 'userGroups: [dev]'],
  ['users: ["system:node:worker-1"]', 'userGroups: ["system:nodes"]'],
  ['users: [bob]', 'userGroups: ["system:bootstrappers:kubeadm:default-node-token"]'],
  ['namespaces: [shop, elsewhere, ""]', 'resources: [{ group: example.com }]'],
  ['nonResourceURLs: [/a/, /a/x]', 'nonResourceURLs: ["/a/*"]'],
  [`userGroups: [${teams}]`, 'userGroups: [dev]'],
]) {
  it(`A new rule for ${dropped} is a change after a rule for ${logged?.slice(0, 40)}`, () => {
    const rules = `{ level: Metadata, ${logged} }, { level: None, ${dropped} }, { level: Metadata }`
    assert.equal(compared('{ level: Metadata }', rules).length, 1)
  })
}
