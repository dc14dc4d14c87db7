import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { reach } from '../../../../server/src/index.ts'
import { pictureOf } from '../../../../server/src/output/connections/picture/picture.ts'
import { reasonInWords } from '../../../../server/src/output/connections/words.ts'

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
      return verdict && [verdict.allowed, reasonInWords(found, verdict)]
    },
  }
}

describe('What no NetworkPolicy decides', () => {
  it('depends on the policy of another engine, which is named', () => {
    const { found, between } = answers([pod('web'), pod('db'), CALICO])
    assert.deepEqual(between('db', 'web'), [
      'depends',
      'CiliumNetworkPolicy shop/web; NetworkPolicies as written: every port, no policy',
    ])
    assert.deepEqual(between('web', 'db'), ['all', 'no policy'])
    const marks = pictureOf(found).nodes.map(({ title, marks }) => [title, marks[0]])
    assert.deepEqual(marks, [
      ['shop/db', 'no policy selects it'],
      ['shop/web', 'depends on CiliumNetworkPolicy shop/web'],
    ])
  })

  it('depends on template values', () => {
    const rules = ', ingress: [{ports: [{port: 80}]}]'
    const { between } = answers([pod('web'), pod('db'), policy('web', '"{{ .Values.app }}"', rules)])
    assert.deepEqual(between('db', 'web'), [
      'depends',
      'template values, patches or unreadable text; NetworkPolicies as written: every port, no policy',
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
