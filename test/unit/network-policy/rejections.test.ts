import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { parse } from 'yaml'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check, type Problem, type SourceText } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'

const HEAD = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  namespace: shop
`

/** An object's body, with the expected underlined texts, messages, and result of the preferred fixes. */
interface Row {
  when: string
  text: string
  on: string[]
  says: string[]
  corrected?: string
}

const ingress = (rule: string): string => `spec:\n  podSelector: {}\n  ingress:\n${rule}`
const port = (entry: string): string => ingress(`    - ports:\n        - ${entry}\n`)
const peer = (entry: string): string => ingress(`    - from:\n        - ${entry}\n`)
const block = (lines: string): string => peer(`ipBlock:\n            ${lines}`)

const rows: Row[] = [
  {
    when: 'a port number stands in quotes',
    text: port('port: "8443"'),
    on: ['"8443"'],
    says: ['kube-apiserver rejects the policy: "8443" in quotes is a port name, and names need a letter.'],
    corrected: port('port: 8443'),
  },
  {
    when: 'a range of ports is one text',
    text: port('port: 8000-8100'),
    on: ['8000-8100'],
    says: ['kube-apiserver rejects the policy: "8000-8100" is read as a port name, not as a range.'],
    corrected: port('port: 8000\n          endPort: 8100'),
  },
  {
    when: 'a port name has capitals',
    text: port('port: HTTP'),
    on: ['HTTP'],
    says: ['kube-apiserver rejects the policy: "HTTP" is not a valid port name.'],
    corrected: port('port: http'),
  },
  {
    when: 'a port is 0',
    text: port('port: 0'),
    on: ['0'],
    says: ['kube-apiserver rejects the policy: 0 is not a port.'],
  },
  {
    when: 'a port is no number of 32 bits',
    text: port('port: 4294967296'),
    on: ['4294967296'],
    says: [
      'kube-apiserver rejects the object: spec.ingress[0].ports[0].port must be a whole number of at most 32 bits,',
    ],
  },
  {
    when: 'the last port of a range stands in quotes',
    text: port('{port: 8000, endPort: "8100"}'),
    on: ['"8100"'],
    says: ['kube-apiserver rejects the object: spec.ingress[0].ports[0].endPort must be a whole number, not a string.'],
    corrected: port('{port: 8000, endPort: 8100}'),
  },
  {
    when: 'a range has no first port',
    text: port('endPort: 9000'),
    on: ['endPort'],
    says: ['kube-apiserver rejects the policy: endPort needs "port", the first port of the range.'],
  },
  {
    when: 'a range begins with a name',
    text: port('{port: http, endPort: 8090}'),
    on: ['endPort'],
    says: ['kube-apiserver rejects the policy: endPort needs a port number, but "http" is a name.'],
  },
  {
    when: 'a protocol is written small',
    text: port('protocol: tcp'),
    on: ['tcp'],
    says: ['kube-apiserver rejects the policy: "tcp" is not a protocol. Use TCP, UDP or SCTP.'],
    corrected: port('protocol: TCP'),
  },
  {
    when: 'a protocol is one of a higher layer',
    text: port('protocol: HTTP'),
    on: ['HTTP'],
    says: ['kube-apiserver rejects the policy: "HTTP" is not a protocol.'],
    corrected: port('protocol: TCP'),
  },
  {
    when: 'a peer is empty',
    text: peer('{}'),
    on: ['- {}'],
    says: ['kube-apiserver rejects the policy: this peer is empty.'],
  },
  {
    when: 'an ipBlock has a selector beside it',
    text: peer('{podSelector: {}, ipBlock: {cidr: 10.1.0.0/16}}'),
    on: ['- {podSelector: {}, ipBlock: {cidr: 10.1.0.0/16}}'],
    says: ['kube-apiserver rejects the policy: an ipBlock cannot be combined with selectors in one peer.'],
  },
  {
    when: 'a range is one address',
    text: block('cidr: 10.20.30.40'),
    on: ['10.20.30.40'],
    says: ['kube-apiserver rejects the policy: "10.20.30.40" is not a CIDR range. Did you mean 10.20.30.40/32?'],
    corrected: block('cidr: 10.20.30.40/32'),
  },
  {
    when: 'a range has its mask written out',
    text: block('cidr: 10.0.0.0/255.0.0.0'),
    on: ['10.0.0.0/255.0.0.0'],
    says: ['kube-apiserver rejects the policy: "10.0.0.0/255.0.0.0" is not a CIDR range. Did you mean 10.0.0.0/8?'],
    corrected: block('cidr: 10.0.0.0/8'),
  },
  {
    when: 'a range is the name of a host',
    text: block('cidr: db.example.org/24'),
    on: ['db.example.org/24'],
    says: ['kube-apiserver rejects the policy: "db.example.org/24" is not a CIDR range. Host names are not supported.'],
  },
  {
    when: 'a range has bits beyond its prefix',
    text: block('cidr: 10.0.0.5/8'),
    on: ['10.0.0.5/8'],
    says: [
      'kube-apiserver rejects the policy: "10.0.0.5/8" is ambiguous. For the range, use 10.0.0.0/8; for one address, 10.0.0.5/32.',
    ],
    corrected: block('cidr: 10.0.0.0/8'),
  },
  {
    when: 'a range has zeros in front',
    text: block('cidr: 010.0.0.0/8'),
    on: ['010.0.0.0/8'],
    says: ['kube-apiserver rejects the policy: "010.0.0.0/8" has leading zeros,'],
    corrected: block('cidr: 10.0.0.0/8'),
  },
  {
    when: 'a range is IPv4 written as IPv6',
    text: block('cidr: "::ffff:10.0.0.0/104"'),
    on: ['"::ffff:10.0.0.0/104"'],
    says: ['kube-apiserver rejects the policy: "::ffff:10.0.0.0/104" is an IPv4 range in IPv6 notation.'],
    corrected: block('cidr: "10.0.0.0/8"'),
  },
  {
    when: 'an IPv6 range is not in its usual form',
    text: block('cidr: 2001:DB8:0:0::/64'),
    on: ['2001:DB8:0:0::/64'],
    says: ['kube-apiserver warns about "2001:DB8:0:0::/64",'],
    corrected: block('cidr: 2001:db8::/64'),
  },
  {
    when: 'exceptions are not inside of their range',
    text: block('cidr: 10.0.0.0/8\n            except: [10.0.0.0/8, 11.0.0.0/16, 10.0.0.0/7, 2001:db8::/64]'),
    on: ['10.0.0.0/8', '11.0.0.0/16', '10.0.0.0/7', '2001:db8::/64'],
    says: [
      'kube-apiserver rejects the policy: the exception excludes all of 10.0.0.0/8.',
      'kube-apiserver rejects the policy: the exception 11.0.0.0/16 is not inside 10.0.0.0/8.',
      'kube-apiserver rejects the policy: the exception 10.0.0.0/7 contains all of 10.0.0.0/8.',
      'kube-apiserver rejects the policy: 2001:db8::/64 cannot be inside 10.0.0.0/8, because one is IPv4 and the other IPv6.',
    ],
  },
  {
    when: 'a policy type is written small',
    text: 'spec:\n  podSelector: {}\n  policyTypes: [ingress]\n',
    on: ['ingress'],
    says: ['kube-apiserver rejects the policy: "ingress" is not a policy type.'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n',
  },
  {
    when: 'a policy type stands three times',
    text: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress, Egress, Ingress]\n',
    on: ['[Ingress, Egress, Ingress]'],
    says: ['kube-apiserver rejects the policy: policyTypes can have at most two entries, Ingress and Egress.'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress, Egress]\n',
  },
  {
    when: 'policyTypes is no list',
    text: 'spec:\n  podSelector: {}\n  policyTypes: Ingress\n',
    on: ['Ingress'],
    says: ['kube-apiserver rejects the object: spec.policyTypes must be a list, not a string.'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n',
  },
  {
    when: 'labels stand straight under a selector',
    text: 'spec:\n  podSelector:\n    app: web\n    tier: front\n',
    on: ['app', 'tier'],
    says: [
      'kubectl rejects the object: spec.podSelector has no field "app". Labels belong under "matchLabels".',
      'kubectl rejects the object: spec.podSelector has no field "tier".',
    ],
    corrected: 'spec:\n  podSelector:\n    matchLabels:\n      app: web\n      tier: front\n',
  },
  {
    when: 'labels are no labels',
    text: 'spec:\n  podSelector:\n    matchLabels:\n      app: web server\n      a/b/c: x\n',
    on: ['web server', 'a/b/c'],
    says: [
      'kube-apiserver rejects the object: "web server" is not a valid label value. Use at most 63 letters, digits,',
      'kube-apiserver rejects the object: "a/b/c" is not a valid label key.',
    ],
  },
  {
    when: 'YAML reads labels as something else',
    text: 'spec:\n  podSelector:\n    matchLabels:\n      shard: 3\n      public: yes\n',
    on: ['3', 'yes'],
    says: [
      'kube-apiserver rejects the object: spec.podSelector.matchLabels.shard must be a string, not the number 3.',
      'kube-apiserver rejects',
    ],
    corrected: 'spec:\n  podSelector:\n    matchLabels:\n      shard: "3"\n      public: "yes"\n',
  },
  {
    when: 'operators have the names of other systems',
    text: 'spec:\n  podSelector:\n    matchExpressions:\n      - {key: a, operator: Equals, values: [x]}\n      - {key: b, operator: notin, values: [x]}\n',
    on: ['Equals', 'notin'],
    says: [
      'kube-apiserver rejects the object: "Equals" is not an operator. Use In, NotIn, Exists or DoesNotExist.',
      'kube-apiserver rejects the object: "notin" is not an operator.',
    ],
    corrected:
      'spec:\n  podSelector:\n    matchExpressions:\n      - {key: a, operator: In, values: [x]}\n      - {key: b, operator: NotIn, values: [x]}\n',
  },
  {
    when: 'an egress rule has "from"',
    text: 'spec:\n  podSelector: {}\n  egress:\n    - from:\n        - podSelector: {}\n',
    on: ['from'],
    says: [
      'kubectl rejects the object: spec.egress[0] has no field "from". An egress rule has "to", for the other end',
    ],
  },
  {
    when: 'a selector stands in the rule',
    text: ingress('    - podSelector:\n        matchLabels: {app: web}\n'),
    on: ['podSelector'],
    says: ['kubectl rejects the object: spec.ingress[0] has no field "podSelector". It belongs in a peer, in the list'],
    corrected: ingress('    - from:\n        - podSelector:\n            matchLabels:\n              app: web\n'),
  },
  {
    when: 'a port stands in the rule',
    text: ingress('    - port: 80\n'),
    on: ['port'],
    says: ['kubectl rejects the object: spec.ingress[0] has no field "port". It belongs in an entry of "ports".'],
    corrected: ingress('    - ports:\n        - port: 80\n'),
  },
  {
    when: 'the list of ports is called port',
    text: ingress('    - port:\n        - port: 80\n'),
    on: ['port'],
    says: ['kubectl rejects the object: spec.ingress[0] has no field "port". The field is "ports".'],
    corrected: ingress('    - ports:\n        - port: 80\n'),
  },
  {
    when: 'peers stand in an entry of ports',
    text: ingress('    - ports:\n        - port: 80\n          from:\n            - podSelector: {}\n'),
    on: ['from'],
    says: [
      'kubectl rejects the object: spec.ingress[0].ports[0] has no field "from". "from" belongs in the rule, next to',
    ],
  },
  {
    when: 'an egress rule has its peers in an entry of ports',
    text: 'spec:\n  podSelector: {}\n  egress:\n    - ports:\n        - port: 80\n          to:\n            - podSelector: {}\n',
    on: ['to'],
    says: ['kubectl rejects the object: spec.egress[0].ports[0] has no field "to". "to" belongs in the rule, next to'],
  },
  {
    when: 'the types are no list',
    text: 'spec:\n  podSelector: {}\n  policyTypes: Ingress\n',
    on: ['Ingress'],
    says: ['kube-apiserver rejects the object: spec.policyTypes must be a list, not a string.'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n',
  },
  {
    when: 'the rules are no list, and text would be none',
    text: 'spec:\n  podSelector: {}\n  egress: everything\n',
    on: ['everything'],
    says: ['kube-apiserver rejects the object: spec.egress must be a list, not a string.'],
  },
  {
    when: 'a field is written small',
    text: 'spec:\n  podSelector: {}\n  policytypes: [Ingress]\n',
    on: ['policytypes'],
    says: ['kubectl rejects the object: spec has no field "policytypes". Did you mean "policyTypes"?'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n',
  },
  {
    when: 'a field has its name from Calico',
    text: 'spec:\n  podSelector: {}\n  types: [Ingress]\n',
    on: ['types'],
    says: ['kubectl rejects the object: spec has no field "types". The field is "policyTypes".'],
    corrected: 'spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n',
  },
  {
    when: 'a policy was read back from an old cluster',
    text: 'spec:\n  podSelector: {}\nstatus: {}\n',
    on: ['status'],
    says: ['kubectl rejects the object: unknown field "status". It was removed in Kubernetes 1.28.'],
    corrected: 'spec:\n  podSelector: {}\n',
  },
  {
    when: 'a field of spec stands beside it',
    text: 'podSelector: {}\nspec:\n  policyTypes: [Ingress]\n',
    on: ['podSelector'],
    says: ['kubectl rejects the object: unknown field "podSelector". It belongs in "spec".'],
    corrected: 'spec:\n  policyTypes: [Ingress]\n  podSelector: {}\n',
  },
]

/** Advice is another matter. */
const saidByServer = (texts: SourceText[]): Problem[] =>
  check(texts, { kubernetesVersion: '1.37' }).filter(({ rule }) => rule.startsWith('apiserver/'))

function underlined({ range: { start, end } }: Problem, text: string): string {
  const line = text.split('\n')[start.line] ?? ''
  return line.slice(start.character, start.line === end.line ? end.character : undefined)
}

describe('the problems of a NetworkPolicy that the API server rejects', () => {
  for (const { when, text, on, says, corrected } of rows) {
    const source = { uri: 'file:///policy.yaml', text: HEAD + text }

    it(`says it where ${when}`, () => {
      const problems = saidByServer([source])
      assert.deepEqual(
        problems.map(problem => underlined(problem, source.text)),
        on,
      )
      for (const [i, { message }] of problems.entries()) {
        assert.equal(message.slice(0, says[i]?.length), says[i])
        assert.ok(message.length <= 200, message)
      }
    })

    it(`${corrected === undefined ? 'has no fix' : 'is fixed'} where ${when}`, () => {
      const { texts } = fixTexts([source], saidByServer, { unsafe: true })
      assert.equal(texts[0]?.text, HEAD + (corrected ?? text))
    })
  }
})

it('The fix that splits a peer with a selector and an ipBlock keeps the exceptions', () => {
  const ipBlock = 'ipBlock:\n            cidr: 10.0.0.0/8\n            except:\n              - 10.1.0.0/16'
  const text = HEAD + peer(`podSelector: {}\n          ${ipBlock}`)
  const fixes = saidByServer([{ uri: 'file:///policy.yaml', text }]).flatMap(({ fixes }) => fixes)
  const split = fixes.find(({ title }) => title.startsWith('Split into two peers'))
  assert.ok(split)
  assert.deepEqual(parse(withEdits(text, split.edits)).spec.ingress[0].from, [
    { podSelector: {} },
    { ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16'] } },
  ])
})
