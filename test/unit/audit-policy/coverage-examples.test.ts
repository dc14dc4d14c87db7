import assert from 'node:assert/strict'
import { it } from 'node:test'
import { coverage } from '../../../server/src/index.ts'
import { coverageGroups } from '../../../server/src/service/coverage-rows.ts'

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
  const rows = coverageGroups(found).flatMap(([, rows]) => rows)
  assert.match(rows[0]?.requests[0] ?? '', /pods\/exec .*: logs metadata$/)
  assert.match(rows.find(({ title }) => title === 'Read a Secret')?.requests[0] ?? '', /logs the response body$/)
})

it('Changes start with lost events, and their examples are real requests', () => {
  const after = policy(
    '{ level: Request, resources: [{ resources: [pods] }] }, { level: None, verbs: [watch], resources: [{ group: rbac.authorization.k8s.io }] }, { level: Metadata }',
  )
  const [lost, more] = coverage(after, { baseline: policy('{ level: Metadata }') })?.changes ?? []
  assert.deepEqual([lost?.after.level, more?.after.level], ['None', 'Request'])
  assert.match(lost?.request.resource ?? '', /role/)
  assert.equal(lost?.request.name, undefined)
})
