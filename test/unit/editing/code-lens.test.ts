import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { findLensPlaces } from '../../../server/src/features/editor/code-lens.ts'
import { listRequestExamples } from '../../../server/src/features/editor/request-examples.ts'
import { supportedObjects } from '../../../server/src/workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { policy } from './cursor.ts'

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n'
const setIn = (text: string, by: number): string => text.replaceAll(/^(?=.)/gm, ' '.repeat(by))

/** "LINE TEXT" */
function lenses(text: string): string[] {
  const lines = text.split('\n')
  return findLensPlaces('file:///policy.yaml', parseStream(text)).map(
    range => `${range.start.line}: ${lines[range.start.line]?.slice(range.start.character)}`,
  )
}

const cases: { it: string; text: string; lenses: string[] }[] = [
  {
    it: 'each policy of a stream has a lens at its first key',
    text: `# about it\n${POLICY}---\nkind: Pod\napiVersion: v1\n---\n${POLICY}`,
    lenses: ['1: apiVersion: audit.k8s.io/v1', '9: apiVersion: audit.k8s.io/v1'],
  },
  {
    it: 'a template that chooses between two kinds has one',
    text: 'apiVersion: rbac.authorization.k8s.io/v1\n{{- if .Values.wide }}\nkind: ClusterRole\n{{- else }}\nkind: Role\n{{- end }}\n',
    lenses: ['0: apiVersion: rbac.authorization.k8s.io/v1'],
  },
  {
    it: 'a template that computes a part of its kind has one',
    text: 'apiVersion: rbac.authorization.k8s.io/v1\nkind: {{ if .Values.wide }}Cluster{{ end }}Role\nrules: []\n',
    lenses: ['0: apiVersion: rbac.authorization.k8s.io/v1'],
  },
  {
    it: 'a policy in a string has one too',
    text: `kind: ConfigMap\ndata:\n  policy: |\n${setIn(POLICY, 4)}`,
    lenses: ['3: apiVersion: audit.k8s.io/v1'],
  },
  { it: 'nothing else has one', text: 'kind: Pod\napiVersion: v1\n', lenses: [] },
]

describe('code lens', () => {
  it('appears once while a policy is written, when it has its kind', () => {
    const text = 'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata:\n  name: a\n'
    const counts = [...text].map((_, i) => lenses(text.slice(0, i + 1)).length)
    assert.equal(
      counts.findIndex(count => count > 0),
      text.indexOf('\nmetadata') - 1,
    )
    assert.deepEqual(
      counts,
      counts.toSorted((a, b) => a - b),
    )
  })

  for (const { it: title, text, lenses: expected } of cases) {
    it(title, () => assert.deepEqual(lenses(text), expected))
  }
})

describe('request examples', () => {
  const examplesOf = (text: string): string[] =>
    listRequestExamples(
      parseStream(text).documents.flatMap(document => supportedObjects('file:///policy.yaml', document)),
    )

  it('each rule that something reaches has one, as a line to type', () => {
    const text = policy(
      [
        '- level: None',
        '  nonResourceURLs: [/healthz]',
        '- level: Metadata',
        '  userGroups: [dev]',
        '  resources: [{resources: [secrets]}]',
        '- level: Request',
        '  userGroups: [dev]',
        '  resources: [{resources: [secrets]}]',
      ].join('\n'),
    )
    assert.deepEqual(examplesOf(text).slice(0, 2), [
      'get secrets db -n shop --as alice --as-group dev',
      'GET /healthz as alice',
    ])
  })

  it('without a policy there are none', () => {
    assert.deepEqual(examplesOf(''), [])
  })
})
