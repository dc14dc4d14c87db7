/** The conditions under which netpol/dns-blocked reports toFQDNs without a dns rule, and its fixes. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { check, type Problem } from '../../../server/src/index.ts'
import { applyFixes } from '../../support/fixture.ts'
import { helmRelease } from '../workspace/installed/files.ts'

const WEB = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: shop, labels: {app: web}}'
const TO_NAME = '{toFQDNs: [{matchName: pay.example.com}]}'
const UDP_53 = '{port: "53", protocol: UDP}'

const toPorts = (ports: string, rules = '') => `{toEntities: [cluster], toPorts: [{ports: [${ports}], ${rules}}]}`
const WITH_DNS_RULE = toPorts(UDP_53, 'rules: {dns: [{matchPattern: "*"}]}')

const cilium = (name: string, egress: string, { labels = '', namespace = 'shop' } = {}) => `apiVersion: cilium.io/v2
kind: ${namespace ? 'CiliumNetworkPolicy' : 'CiliumClusterwideNetworkPolicy'}
metadata: {name: ${name}${namespace && `, namespace: ${namespace}`}}
spec: {endpointSelector: {matchLabels: {${labels}}}, egress: [${egress}]}`
const PAY = cilium('pay', TO_NAME, { labels: 'app: web' })
const SHARED_PORT = cilium('dns', toPorts(UDP_53), { namespace: '' })
const NETWORK_POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: dns, namespace: shop}
spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}, {port: 53}]}]}`

const toText = (documents: string[]) => `${documents.join('\n---\n')}\n`
const checkTexts = (texts: Record<string, string>): Problem[] =>
  check(Object.entries(texts).map(([name, text]) => ({ uri: `file:///work/${name}`, text }))).filter(
    ({ rule }) => rule === 'netpol/dns-blocked' || rule.startsWith('yaml/'),
  )
const checkText = (text: string) => checkTexts({ 'app.yaml': text })

const AT_NAMES = 'spec.egress[0].toFQDNs'
const AT_PORT = 'spec.egress[0].toPorts[0].ports[0]'

const REPORTED: Record<string, [documents: string[], path: string]> = {
  'no rule for DNS': [[WEB, PAY], AT_NAMES],
  'pods that are not in the files': [[PAY], AT_NAMES],
  'a second policy whose pods lack DNS': [[WEB, PAY, cilium('peers', '{toEndpoints: [{}]}')], AT_NAMES],
  'a dns rule for other pods': [[WEB, PAY, cilium('dns', WITH_DNS_RULE, { labels: 'app: db' })], AT_NAMES],
  'a dns rule in another namespace': [[WEB, PAY, cilium('dns', WITH_DNS_RULE, { namespace: 'lab' })], AT_NAMES],
  'port 53 in the same policy': [[WEB, cilium('pay', `${toPorts(UDP_53)}, ${TO_NAME}`)], AT_PORT],
  'port 53 for two policies': [[WEB, PAY, cilium('bank', TO_NAME, { namespace: 'lab' }), SHARED_PORT], AT_PORT],
  'port 53 next to another port': [[WEB, PAY, cilium('dns', toPorts(`${UDP_53}, {port: "80"}`))], AT_PORT],
  'port 53 in a NetworkPolicy': [[WEB, PAY, NETWORK_POLICY], 'spec.egress[0].ports[0]'],
}

const SILENT: Record<string, string[]> = {
  'no toFQDNs': [WEB, SHARED_PORT],
  'a dns rule in the same policy': [WEB, cilium('pay', `${WITH_DNS_RULE}, ${TO_NAME}`)],
  'a dns rule in the namespace': [WEB, PAY, SHARED_PORT, cilium('lookups', WITH_DNS_RULE)],
  'a dns rule for the cluster': [WEB, PAY, cilium('dns', WITH_DNS_RULE, { namespace: '' })],
  'a dns rule for a label that unknown pods may have': [PAY, cilium('dns', WITH_DNS_RULE, { labels: 'dns: open' })],
  'a dns rule without a namespace': [
    WEB,
    PAY,
    SHARED_PORT,
    cilium('dns', WITH_DNS_RULE).replace(', namespace: shop', ''),
  ],
}

describe('is reported once, and the fix removes it', () => {
  test.each(Object.entries(REPORTED))('%s', (_, [documents, path]) => {
    const text = toText(documents)
    const problems = checkText(text)
    assert.deepEqual(
      problems.map(problem => [problem.severity, problem.path]),
      [['warning', path]],
    )
    assert(problems.flatMap(({ fixes }) => fixes).every(fix => !fix.preferred && !fix.safe))
    assert.deepEqual(checkText(applyFixes(text, problems)), [])
  })
})

describe('is silent', () => {
  test.each(Object.entries(SILENT))('%s', (_, documents) => assert.deepEqual(checkText(toText(documents)), []))
})

test('with a gap, it is only reported at a rule for port 53', () => {
  const kustomization = 'resources: [app.yaml, "https://example.com/policies.yaml"]'
  const pathsWithGap = (documents: string[]) =>
    checkTexts({ 'app.yaml': toText(documents), 'kustomization.yaml': kustomization }).map(({ path }) => path)
  assert.deepEqual(pathsWithGap([WEB, PAY]), [])
  assert.deepEqual(pathsWithGap([WEB, PAY, SHARED_PORT]), [AT_PORT])
  const withOwnPort = cilium('pay', `${TO_NAME}, ${toPorts(UDP_53)}`, { labels: 'app: web' })
  const [problem] = checkText(toText([WEB, withOwnPort, helmRelease('other', 'shop', 'other')]))
  assert.equal(problem?.severity, 'information')
})
