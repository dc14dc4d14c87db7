/** Wherever a key of a rule is put, and whether or not it has a dash, `--fix --unsafe` does not open the policy. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parse } from 'yaml'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check, type Problem } from '../../../server/src/index.ts'

const uri = 'policy.yaml'

/** Each rule of these policies restricts both its peers and its ports. */
const POLICIES = {
  NetworkPolicy: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: till, namespace: shop}
spec:
  podSelector: {}
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              team: sales
          podSelector:
            matchLabels:
              app: web
      ports:
        - port: 8080
          protocol: TCP
    - ports:
        - port: 9090
      from:
        - podSelector:
            matchLabels:
              app: metrics
  egress:
    - to:
        - ipBlock:
            cidr: 10.0.0.0/8
      ports:
        - protocol: UDP
          port: 514
`,
  CiliumNetworkPolicy: `apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: till, namespace: shop}
spec:
  endpointSelector: {}
  ingress:
    - fromEndpoints:
        - matchLabels:
            app: web
      toPorts:
        - ports:
            - port: "8080"
              protocol: TCP
  egress:
    - toPorts:
        - ports:
            - port: "5432"
      toEndpoints:
        - matchLabels:
            app: db
`,
  ClusterNetworkPolicy: `apiVersion: policy.networking.k8s.io/v1alpha2
kind: ClusterNetworkPolicy
metadata: {name: till}
spec:
  tier: Admin
  priority: 10
  subject: {namespaces: {}}
  ingress:
    - action: Accept
      from:
        - pods:
            namespaceSelector:
              matchLabels:
                team: sales
            podSelector:
              matchLabels:
                app: web
      protocols:
        - tcp:
            destinationPort:
              number: 8080
  egress:
    - action: Accept
      protocols:
        - udp:
            destinationPort:
              number: 514
      to:
        - namespaces:
            matchLabels:
              team: logs
`,
}

const COLUMNS = [0, 2, 4, 6, 8, 10, 12, 14, 16]

const keyColumnOf = (line: string): number => line.search(/[^ -]/)

/** Returns the texts in which the key of one line starts in each column, alone or with its value, with and without a dash. */
function moveKey(lines: readonly string[], index: number): string[] {
  const line = lines[index] ?? ''
  const keyColumn = keyColumnOf(line)
  const valueEnd = lines.findIndex((other, i) => i > index && keyColumnOf(other) <= keyColumn)
  return COLUMNS.flatMap(column => {
    const shift = (other: string) =>
      ' '.repeat(Math.max(other.search(/\S/) + column - keyColumn, 0)) + other.trimStart()
    const withValue = lines.map((other, i) => (i > index && i < valueEnd ? shift(other) : other))
    const starts = [' '.repeat(column), ...(column >= 2 ? [`${' '.repeat(column - 2)}- `] : [])]
    return starts.flatMap(start =>
      [lines, withValue].map(text => text.with(index, start + line.slice(keyColumn)).join('\n')),
    )
  })
}

function listMistakenTexts(policy: string): string[] {
  const lines = policy.split('\n')
  const firstRule = lines.indexOf('  ingress:') + 1
  return [...new Set(lines.flatMap((line, index) => (index >= firstRule && line !== '' ? moveKey(lines, index) : [])))]
}

/** Whether a value has a label, address or port number in it. */
function restrictsSomething(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return value !== null
  return Object.entries(value).some(
    ([key, child]) => key !== 'action' && key !== 'protocol' && restrictsSomething(child),
  )
}

function hasOpenRule(text: string): boolean {
  const { ingress, egress } = parse(text).spec
  return [ingress, egress].flatMap(rules => rules ?? []).some(rule => !restrictsSomething(rule))
}

const hasError = (problems: readonly Problem[]): boolean => problems.some(({ severity }) => severity === 'error')

/** Returns the text after `--fix --unsafe`, if that has turned an invalid policy into a valid one. */
function fixInvalidPolicy(text: string): string | undefined {
  const { texts, problems, fixed } = fixTexts([{ uri, text }], files => check(files), { unsafe: true })
  const hasBecomeValid = fixed.size > 0 && !hasError(problems) && hasError(check([{ uri, text }]))
  return hasBecomeValid ? texts[0]?.text : undefined
}

test.each(Object.entries(POLICIES))(
  'No fix for a misplaced key leaves a %s with a rule that restricts nothing',
  (_, policy) => {
    assert.ok(!hasError(check([{ uri, text: policy }])) && !hasOpenRule(policy))
    const fixedTexts = listMistakenTexts(policy).flatMap(text => fixInvalidPolicy(text) ?? [])
    assert.deepEqual(fixedTexts.filter(hasOpenRule), [])
    assert.ok(fixedTexts.length >= 10, `Only ${fixedTexts.length} texts were fixed.`)
  },
)
