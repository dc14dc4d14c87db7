import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { asServed, check } from '../../../server/src/index.ts'
import table from '../../cases/network-policy/admin-validation.json' with { type: 'json' }

interface Result {
  accepted?: boolean
  errors?: string[]
  stored?: unknown
  withoutStrict?: Result
}

const rows: { id: string; yaml: string; standard: Result; experimental: Result }[] = table

const problemsOf = (text: string) => check([{ uri: 'file:///policy.yaml', text }])

/** The server names no field for the name of a BaselineAdminNetworkPolicy. */
const fieldOf = (error: string) =>
  /^unknown field "(.*)"/.exec(error)?.[1] ?? error.replace(/:.*/s, '').replace('<nil>', 'metadata.name')

describe('policies for administrators, as kube-apiserver 1.34.3 validates them in the experimental channel', () => {
  for (const { id, yaml, experimental } of rows) {
    it(id, () => {
      const errors = problemsOf(yaml).filter(({ severity }) => severity === 'error')
      const { accepted, withoutStrict, stored = withoutStrict?.stored } = experimental
      const expected = [...(experimental.errors ?? []), ...(withoutStrict?.errors ?? [])].map(fieldOf)
      assert.deepEqual(errors.map(({ apiServer }) => apiServer?.path).sort(), expected.sort())
      const [served] = asServed(yaml)
      assert.equal(served !== undefined, accepted || stored !== undefined)
      if (stored) assert.deepEqual(served?.object.spec, stored)
    })
  }
})

const HEAD = 'apiVersion: policy.networking.k8s.io/v1alpha2\nkind: ClusterNetworkPolicy\nmetadata: {name: a}\n'

it('reports nothing that a template can fill in', () => {
  const spec = `spec:
  tier: {{ .Values.tier }}
  priority: {{ .Values.priority }}
  subject:
    {{- if .Values.all }}
    namespaces: {}
    {{- else }}
    pods:
      {{- toYaml .Values.pods | nindent 6 }}
    {{- end }}
  egress:
    - action: Deny
      to:
        - networks: ["{{ .Values.a }}", "{{ .Values.b }}"]
      protocols:
        {{- toYaml .Values.protocols | nindent 8 }}
`
  assert.deepEqual(problemsOf(HEAD + spec), [])
})

it('reports nothing in an overlay with a namespace, labels and a partial patch', () => {
  const files = {
    'kustomization.yaml':
      'namespace: shop\ncommonLabels: {a: b}\nresources: [policy.yaml]\npatches: [{path: patch.yaml}]\n',
    'policy.yaml': `${HEAD}spec: {tier: Admin, priority: 1, subject: {namespaces: {}}, ingress: [{action: Deny, from: [{namespaces: {}}]}]}\n`,
    'patch.yaml': `${HEAD}spec: {priority: 2}\n`,
  }
  assert.deepEqual(check(Object.entries(files).map(([name, text]) => ({ uri: `file:///app/${name}`, text }))), [])
})
