import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { reachListNotes } from '../../../../server/src/output/connections/picture/notes.ts'
import { buildReachPicture } from '../../../../server/src/output/connections/picture/picture.ts'
import { formatVerdictReason } from '../../../../server/src/output/connections/words.ts'
import { admin, cilium, podsWith } from '../../../support/allow-manifests.ts'

const pod = (name: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}}`

const policy = (name: string, selected: string, more = ''): string =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}, namespace: shop}, ` +
  `spec: {podSelector: {matchLabels: {app: ${selected}}}${more}}}`

const CALICO =
  '{apiVersion: projectcalico.org/v3, kind: NetworkPolicy, metadata: {name: web, namespace: shop}, ' +
  'spec: {selector: "app == \'web\'", ingress: [{action: Allow}]}}'

/** "web -> db": the verdict and its reason. */
function answers(documents: string[]) {
  const found = reach([{ uri: 'a.yaml', text: documents.join('\n---\n') }], { namespace: 'shop' })
  const at = (name: string) => found.ends.findIndex(({ title }) => title === `shop/${name}`)
  return {
    found,
    between: (from: string, to: string) => {
      const verdict = found.verdicts[found.matrix[at(from)]?.[at(to)] ?? -1]
      return verdict && [verdict.allowed, formatVerdictReason(found, verdict)]
    },
  }
}

describe('What no NetworkPolicy decides', () => {
  it('depends on the policy of another engine, which is named', () => {
    const { found, between } = answers([pod('web'), pod('db'), CALICO])
    assert.deepEqual(between('db', 'web'), ['depends', 'NetworkPolicy shop/web, which is not evaluated'])
    assert.equal(found.verdicts[found.matrix[1]?.at(-1) ?? -1]?.allowed, 'all')
    assert.ok(found.verdicts.every(({ allowed, ports }) => allowed !== 'depends' || ports.length === 0))
    const marks = buildReachPicture(found).nodes.map(({ title, marks }) => [title, marks[0]])
    assert.deepEqual(marks, [
      ['shop/db', 'no policy selects it'],
      ['shop/web', 'depends on NetworkPolicy shop/web'],
    ])
  })

  it('depends on template values', () => {
    const rules = ', ingress: [{ports: [{port: 80}]}]'
    const { between } = answers([pod('web'), pod('db'), policy('web', '"{{ .Values.app }}"', rules)])
    assert.deepEqual(between('db', 'web'), [
      'depends',
      'template values, patches or unreadable text; NetworkPolicies as written: every port, not restricted',
    ])
  })

  it('is denied if the policies of the other end deny it in any case', () => {
    const { between } = answers([pod('web'), pod('db'), CALICO, policy('db', 'db', ', policyTypes: [Egress]')])
    assert.deepEqual(between('db', 'web'), ['none', 'denied at egress by shop/db'])
  })

  it('depends on further labels of pods that no file shows, which other policies select', () => {
    const toData = policy(
      'web',
      'web',
      ', policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: data}}}]}]',
    )
    const ofData = (rules: string) => policy('data', 'data, tier: back', `, ingress: ${rules}`)
    const verdictFor = (rules: string) => {
      const { found } = answers([pod('web'), toData, ofData(rules)])
      const at = found.ends.findIndex(({ title }) => title === 'pods with app=data in shop')
      return found.verdicts[found.matrix[0]?.[at] ?? -1]?.allowed
    }
    assert.equal(verdictFor('[{ports: [{port: 9090}]}]'), 'depends')
    assert.equal(verdictFor('[{}]'), 'all')
  })
})

describe('Policies of other kinds', () => {
  const fromWeb = (action: string, more = '') => `{ action: ${action}, from: [${podsWith('web')}]${more} }`
  const under = (...documents: string[]) => answers([pod('web'), pod('db'), ...documents])
  const DENY = admin('Admin', 1, fromWeb('Deny'))

  it('deny without isolating', () => {
    const { found, between } = under(DENY)
    assert.deepEqual(between('web', 'db'), ['none', 'denied at ingress by ClusterNetworkPolicy guard'])
    assert.deepEqual([found.rules, found.ends.flatMap(end => ('isolated' in end ? end.isolated : []))], [[], []])
    assert.deepEqual(buildReachPicture(found).nodes[0]?.marks, [
      'not isolated',
      'restricted by ClusterNetworkPolicy guard',
    ])
    assert.match(reachListNotes(found).join(), /^1 of 2 workloads accepts/)
  })

  it('are only named if they deny', () => {
    const reasonUnder = (...documents: string[]) => under(...documents).between('web', 'db')?.[1]
    const [isolating, passing] = [policy('db', 'db'), admin('Admin', 1, fromWeb('Pass'))]
    assert.equal(reasonUnder(DENY, isolating), 'denied at ingress by ClusterNetworkPolicy guard')
    assert.equal(reasonUnder(passing, isolating), 'denied at ingress by shop/db')
    assert.equal(reasonUnder(passing), 'no rule denies it')
    const ssh = fromWeb('Deny', ', protocols: [{ tcp: { destinationPort: { number: 22 } } }]')
    assert.equal(reasonUnder(admin('Admin', 1, ssh)), 'the others are denied by ClusterNetworkPolicy guard')
  })

  it('have names, nodes and kube-apiserver as peers', () => {
    const dns = "{ toEndpoints: [{}], toPorts: [{ ports: [{ port: '53' }], rules: { dns: [{ matchPattern: '*' }] } }] }"
    const { found } = under(
      cilium('db', 'egress', dns, 'toFQDNs: [{ matchName: a.com }]', 'toEntities: [kube-apiserver, host]'),
    )
    const [db] = found.ends
    assert.deepEqual(
      db?.type === 'workload' && db.outside.to.map(one => `${one.title}: ${found.verdicts[one.verdict]?.allowed}`),
      ['a.com: all', 'kube-apiserver: all', "the pod's node: all", 'any other address: none'],
    )
  })
})
