import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { check } from '../../../server/src/index.ts'
import { withEdits } from '../../support/ranges.ts'

const policy = (spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: web}\nspec:\n  ${spec.replaceAll('\n', '\n  ')}\n`
const ingress = (rules: string) => policy(`podSelector: {}\ningress:\n${rules}`)
const problemsIn = (text: string, others: Record<string, string> = {}) =>
  check(
    Object.entries({ 'a.yaml': text, ...others }).map(([name, text]) => ({ uri: `file:///${name}`, text })),
    { presets: ['security'] },
  )
const rulesIn = (text: string, others?: Record<string, string>) => problemsIn(text, others).map(({ rule }) => rule)

const EMPTY = ['netpol/empty-list']

describe('an empty list in a rule', () => {
  const CASES: [name: string, text: string, expected: string[]][] = [
    [
      'hides no warning if it is on purpose',
      ingress('- from: []\n  ports: [{port: 5432}]'),
      ['netpol/sensitive-port-open', ...EMPTY],
    ],
    ['is the only problem of a rule for everything', ingress('- from:'), EMPTY],
    ['is reported next to a template value', ingress('- from: []\n  ports:\n  - port: {{ .port }}'), EMPTY],
    [
      'may be filled in by a loop',
      ingress('- from:\n  {{- range .a }}\n  - ipBlock: {cidr: {{ . }}}\n  {{- end }}'),
      [],
    ],
    ['may be filled in by output', ingress('- from:\n  {{- toYaml .a | nindent 4 }}\n  ports: [{port: 80}]'), []],
    ['may be filled in on its line', ingress('- from: {{ .a }}'), []],
    ['may be filled in within brackets', ingress('- from: [{{ .a }}]'), []],
  ]
  for (const [name, text, expected] of CASES) it(name, () => assert.deepEqual(rulesIn(text), expected))

  it.each([
    ['from:', 'information'],
    ['from: # anyone', 'information'],
    ['from: {{ toYaml .Values.peers }}', 'warning'],
    ['from:\n  # the clients\n  {{- range .Values.peers }}\n  - podSelector: {}\n  {{- end }}', 'warning'],
  ])('next to ports in a chart: %j has the severity %s', (from, severity) => {
    const chart = { 'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0', 'values.yaml': 'peers:' }
    const problems = problemsIn('', { ...chart, 'templates/a.yaml': ingress(`- ${from}\n  ports: [{port: 80}]`) })
    assert.deepEqual(
      problems.filter(({ rule }) => rule === EMPTY[0]).map(problem => problem.severity),
      [severity],
    )
  })

  it('is not the cause if its item is not indented', () =>
    assert.deepEqual(
      check([{ uri: 'a.yaml', text: ingress('- from:\n- podSelector: {}') }]).map(({ rule }) => rule),
      ['apiserver/unknown-field'],
    ))

  it('is fixed by removing the rule or the key', () => {
    const text = ingress('- from: []\n- ports: [{port: 80}]')
    assert.deepEqual(
      problemsIn(text)[0]?.fixes.map(({ edits, preferred }) => [withEdits(text, edits), preferred]),
      [
        [ingress('- ports: [{port: 80}]'), false],
        [ingress('- {}\n- ports: [{port: 80}]'), false],
      ],
    )
  })

  it('keeps the rule that makes the policy isolate egress', () => {
    const problem = problemsIn(policy('podSelector: {}\negress:\n- to: []')).find(({ rule }) => rule === EMPTY[0])
    assert.deepEqual(
      problem?.fixes.map(({ title }) => title),
      ['Remove "to" (allows the same)'],
    )
  })
})

describe('a label without a value', () => {
  const ROLE =
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}\naggregationRule:\n  clusterRoleSelectors:\n  - matchLabels:\n      app:\n'
  const OWN = policy('podSelector:\n  matchLabels:\n    app:')
  const CASES: [selects: string, text: string][] = [
    ['all pods', OWN],
    ['more pods', ingress('- from: [{podSelector: {matchLabels: {app: null, tier: web}}}]')],
    ['all namespaces', ingress('- from: [{namespaceSelector: {matchLabels: {app: ~}}}]')],
    ['all ClusterRoles', ROLE],
  ]
  for (const [selects, text] of CASES) {
    it(`selects ${selects}, until it is fixed`, () => {
      const [problem, ...others] = problemsIn(text)
      assert.deepEqual([problem?.rule, problem?.severity, others], ['apiserver/label-without-value', 'warning', []])
      assert.match(problem?.message ?? '', new RegExp(`drops the label "app".* selects ${selects}\\.`))
      assert.deepEqual(rulesIn(withEdits(text, problem?.fixes[0]?.edits ?? [])), [])
    })
  }

  it('may be filled in by a template', () => {
    for (const value of [' {{ .app }}', '\n        {{- include "app" . | nindent 8 }}'])
      assert.deepEqual(rulesIn(OWN.replace('app:', `app:${value}`)), [], value)
  })

  it('removes the label if it is in a patch', () => {
    const others = {
      'base.yaml': policy('podSelector: {matchLabels: {app: web, tier: web}}'),
      'kustomization.yaml': 'resources: [base.yaml]\npatches: [{path: a.yaml}]',
    }
    assert.deepEqual(rulesIn(OWN, others), [])
  })
})
