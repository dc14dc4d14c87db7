/** Does kube-apiserver drop the requests that `coverage` shows for service accounts and components? */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, test } from 'vitest'
import { coverage, diff } from '../../server/src/index.ts'
import { impliedGroups } from '../../server/src/kubernetes/identities.ts'
import { normalizeRequest } from '../../server/src/request/model/normalize.ts'
import { mainRequest, parseRequest } from '../../server/src/request/parse-request.ts'
import { formatPolicy } from './audit/merge-policies.ts'
import { auditFlags, readAuditEvents } from './control-plane/audit-log.ts'
import { type Cluster, startCluster } from './control-plane/cluster.ts'

const verbs = ['get', 'list', 'watch']
const RULES = [
  { level: 'Metadata', users: ['system:serviceaccount:bakery:web'] },
  { level: 'None', verbs, userGroups: ['system:serviceaccounts:bakery'] },
  { level: 'None', verbs, users: ['system:serviceaccount:mill:stone'], namespaces: ['mill'] },
  { level: 'None', verbs, userGroups: ['system:serviceaccounts:kube-system'] },
  { level: 'None', verbs, userGroups: ['system:nodes'] },
  { level: 'None', verbs, users: ['system:kube-controller-manager'] },
  { level: 'None', verbs, resources: [{ group: '', resources: ['secrets'], resourceNames: ['recipe'] }] },
  { level: 'Metadata' },
]
const fileOf = (rules: typeof RULES) => ({ uri: 'policy.yaml', text: formatPolicy({ rules }) })

const { operations = [], exceptions = [] } = coverage(fileOf(RULES)) ?? {}
const rows = [...operations, ...exceptions].flatMap(row => {
  const request = mainRequest(parseRequest(row.request))
  const isRead = ['read-secret', 'list-secrets'].includes(row.id)
  return request && isRead ? [{ ...row, attributes: normalizeRequest(request) }] : []
})

let cluster: Cluster

beforeAll(async () => {
  const names = new Set(rows.map(({ attributes }) => attributes.user ?? ''))
  const users = [...names].map(name => ({ name, groups: impliedGroups(name).slice(0, -1) }))
  cluster = await startCluster({ users, flags: folder => auditFlags(folder, fileOf(RULES).text) })
})

afterAll(() => cluster?.stop())

test('kube-apiserver logs exactly the reads of Secrets that coverage shows as logged', async () => {
  const droppingRules = new Set(rows.filter(({ level }) => level === 'None').map(({ rule }) => rule))
  assert.deepEqual([...droppingRules].sort(), [1, 2, 3, 4, 5, 6])
  for (const { request, level, attributes } of rows) {
    const { user = '', verb, namespace, name } = attributes
    const collection = `/api/v1${namespace && `/namespaces/${namespace}`}/secrets`
    const query = `?watch=${verb === 'watch'}&timeoutSeconds=1${name && `&fieldSelector=metadata.name%3D${name}`}`
    const id = randomUUID()
    const path = verb === 'get' ? `${collection}/${name}` : collection + query
    const { status } = await cluster.request({ path, user, headers: { 'Audit-ID': id } })
    assert.notEqual(status, 401, request)
    // The event of the stage RequestReceived is written before the response.
    const event = readAuditEvents(cluster.folder).find(({ auditID }) => auditID === id)
    assert.equal(event?.level ?? 'None', level, request)
  }
})

test('Of these rules, diff only accepts those for components', () => {
  const { audit } = diff([fileOf(RULES)], [fileOf(RULES.filter(({ level }) => level !== 'None'))])
  assert.deepEqual(audit.flatMap(({ danger, after }) => (danger ? [after.rule] : [])).sort(), [1, 2, 6])
})
