import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { type CheckOptions, check } from '../../../server/src/index.ts'
import { applyFixes } from '../../support/fixture.ts'

const problemsIn = (text: string, options?: CheckOptions) => check([{ uri: 'a.yaml', text }], options)
const rulesIn = (text: string) => problemsIn(text).map(({ rule }) => rule)

const account = (name: string) => `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: ${name}\n`
const policy = (rule: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec:\n  podSelector: {}\n  ingress:\n${rule}\n`

describe('placeholders', () => {
  const FORMS = [
    '<NAME>',
    '<my app>',
    '<a|b>',
    '<<name>>',
    '<%= name %>',
    '{name}',
    '((name))',
    '($name)',
    '@NAME@',
    '%NAME%',
    '__NAME__',
  ]
  const PLACES = [
    (word: string) => account(word),
    (word: string) => `${account('a')}  labels:\n    app: ${word.replace(/^[@%].*/, '"$&"')}\n`,
    (word: string) => account(`web-${word}-1`),
    (word: string) => `${account('a')}  namespace: ${word}\n`,
    (word: string) => `${account('a')}  labels: {app: "${word}", "${word}": a}\n`,
    (word: string) => policy(`  - from:\n    - ipBlock:\n        cidr: ${word}\n    ports:\n    - port: ${word}`),
  ]
  for (const form of FORMS)
    it(`${form} is not a mistake in a name, a label, an address or a port`, () =>
      assert.deepEqual(
        PLACES.map(place => rulesIn(place(form))),
        PLACES.map(() => []),
      ))

  for (const name of ['web<1', 'a_b_c', 'alice@example.com', 'web-<nil>', '<no value>'])
    it(`${name} is an invalid name`, () => assert.deepEqual(rulesIn(account(name)), ['apiserver/invalid']))

  it('a mapping in braces is not one', () => assert.deepEqual(rulesIn(account('{a: b}')), ['apiserver/decode']))

  it('a word in capitals is reported, but not changed without asking', () => {
    const isPreferred = (name: string) => problemsIn(account(name))[0]?.fixes[0]?.preferred
    assert.deepEqual(['APP-worker', 'Worker'].map(isPreferred), [false, true])
  })
})

describe('branches of a template', () => {
  const role = (
    ofKind: string,
    ofRule: string,
    [open, close] = ['{{-', '}}'],
    end = 'end',
  ) => `apiVersion: rbac.authorization.k8s.io/v1
${open} if ${ofKind} ${close}
kind: ClusterRole
${open} else ${close}
kind: Role
${open} ${end} ${close}
metadata:
  name: a
  namespace: shop
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
${open} if ${ofRule} ${close}
- {nonResourceURLs: [/healthz], verbs: [get]}
${open} ${end} ${close}
`
  const hasError = (text: string) => problemsIn(text).some(({ severity }) => severity === 'error')
  const CONDITIONS: [ofKind: string, ofRule: string, isError: boolean][] = [
    ['.Values.wide', '.Values.wide', false],
    ['not .Values.local', 'not (.Values.local)', false],
    ['eq .Values.scope "cluster"', 'eq .Values.scope "cluster"', false],
    ['ne .Values.scope "namespace"', 'eq .Values.scope "cluster"', false],
    ['.Values.wide', 'and $.Values.wide (eq .Values.a "b")', false],
    ['empty .Values.namespace', 'not .Values.namespace', false],
    ['.Values.wide', 'or .Values.wide .Values.probes', true],
    ['.Values.wide', 'not .Values.wide', true],
    ['.Values.wide', '.Values.probes', true],
    ['eq .Values.scope "cluster"', 'eq .Values.scope "namespace"', true],
  ]
  for (const [ofKind, ofRule, isError] of CONDITIONS)
    it(`a URL "if ${ofRule}" in a ClusterRole "if ${ofKind}" is ${isError ? '' : 'not '}an error`, () =>
      assert.equal(hasError(role(ofKind, ofRule)), isError))

  it('the conditions of Jinja are compared in the same way', () => {
    const jinja = (ofRule: string) => role("scope != 'namespace'", ofRule, ['{%', '%}'], 'endif')
    assert.deepEqual(["scope == 'cluster'", 'probes'].map(jinja).map(hasError), [false, true])
    assert.equal(
      hasError(role('namespace is not defined', 'probes and namespace is undefined', ['{%', '%}'], 'endif')),
      false,
    )
  })

  it('a mistake in each of two alternatives is reported', () => {
    const text = policy('  - ports:\n{{ if .a }}\n    - port: 70000\n{{ else }}\n    - port: 80000\n{{ end }}')
    assert.deepEqual(rulesIn(text), ['apiserver/invalid', 'apiserver/invalid'])
  })
})

describe('a missing "---"', () => {
  const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {}\n'

  it('is one error for each place, whose fix goes above the comments of the next object', () => {
    const parts = [account('a'), `# For jobs\n${account('b')}`, account('c')]
    const problems = problemsIn(parts.join(''))
    assert.deepEqual(
      problems.map(({ range }) => range.start.line),
      [5, 9],
    )
    assert.equal(applyFixes(parts.join(''), problems), parts.join('---\n'))
  })

  it('is found if a supported object is overwritten by another kind', () =>
    assert.deepEqual([account('a') + POD, POD + POD].map(rulesIn), [['yaml/duplicate-key'], []]))

  it('is not the advice for one repeated key', () =>
    assert.match(problemsIn(`${account('a')}kind: ServiceAccount\n`)[0]?.message ?? '', /Remove one of them/))

  it('is found before an object that a condition adds', () =>
    assert.deepEqual(rulesIn(`${account('a')}{{ if .b }}\n${account('b')}{{ end }}\n`), ['yaml/duplicate-key']))

  it('is not reported for the alternatives of a template', () =>
    assert.deepEqual(rulesIn(`{{ if .a }}\n${account('a')}{{ else }}\n${account('b')}{{ end }}\n`), []))
})

describe('the assumed version', () => {
  const isNamed = (text: string, options?: CheckOptions) =>
    problemsIn(text, options)
      .filter(({ severity }) => severity === 'error')
      .map(({ message }) => /1\.37 is assumed.*kubernetesVersion.*"ignore"/.test(message))
  const AMBIGUOUS = policy('  - from: [{ipBlock: {cidr: 10.0.0.5/8}}]')

  it('is named by an error that older versions do not have', () => assert.deepEqual(isNamed(AMBIGUOUS), [true]))

  it('is not named for an API that no supported version has', () => {
    const texts = [
      'apiVersion: rbac.authorization.k8s.io/v1beta1\nkind: Role\nmetadata: {name: a}\n',
      'apiVersion: storage.k8s.io/v1beta1\nkind: CSIDriver\nmetadata: {name: a}\nspec: {}\n',
      'apiVersion: audit.k8s.io/v1beta1\nkind: Policy\nrules: [{level: Metadata}]\n',
    ]
    assert.deepEqual(
      texts.flatMap(text => isNamed(text)),
      [false, false, false],
    )
  })

  it('is not named if the user has chosen it, or if every version has the error', () =>
    assert.deepEqual([isNamed(AMBIGUOUS, { kubernetesVersion: '1.37' }), isNamed(account('A'))], [[false], [false]]))

  it('a newer version is treated as the newest, with a note', () =>
    assert.deepEqual(
      problemsIn(AMBIGUOUS, { kubernetesVersion: '1.99' }).map(({ severity, rule }) => `${severity} ${rule}`),
      ['information config/newer-version', 'error apiserver/invalid'],
    ))
})
