import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, test } from 'vitest'
import type { Range } from '../../../server/src/api/text.ts'
import { createSourceMap } from '../../../server/src/node/deployments/source-map.ts'

const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
afterAll(() => rmSync(folder, { recursive: true }))

const FILES = {
  'base.yaml': `# Two policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: other }
---
kind: NetworkPolicy
apiVersion: networking.k8s.io/v1
metadata:
  name: web
spec:
  podSelector: { matchLabels: { app: web } }
  ingress:
    - from: [{ podSelector: {} }]
`,
  'patch.yaml': `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: web }
spec:
  ingress:
    - ports: [{ port: 80 }]
`,
}
const fileOf = (name: string) => join(folder, name)
for (const [name, text] of Object.entries(FILES)) writeFileSync(fileOf(name), text)

const RENDERED = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: prod-web
  namespace: prod
spec:
  egress: []
  ingress:
  - ports:
    - port: 80
  podSelector:
    matchLabels:
      app: web
      env: prod
`

const rendering = {
  objects: [{ text: RENDERED, file: fileOf('base.yaml') }],
  patches: [fileOf('patch.yaml')],
  sources: [],
}
const toSources = createSourceMap({ uri: 'rendered', text: RENDERED }, rendering, file => basename(file))

/** The range of the first place with this text. */
function rangeIn(text: string, part: string): Range {
  const start = text.indexOf(part)
  const positionAt = (offset: number) => {
    const before = text.slice(0, offset).split('\n')
    return { line: before.length - 1, character: before.at(-1)?.length ?? 0 }
  }
  return { start: positionAt(start), end: positionAt(start + part.length) }
}

const places: [where: string, rendered: string, uri: keyof typeof FILES, written: string][] = [
  ['the same line, whatever is above it', 'app: web', 'base.yaml', 'app: web'],
  [
    'its line where kustomize adds to it',
    'matchLabels:\n      app: web\n      env: prod',
    'base.yaml',
    'matchLabels: { app: web }',
  ],
  ['a value with a prefix', 'prod-web', 'base.yaml', 'web'],
  ['the patch that replaces it', 'port: 80', 'patch.yaml', 'port: 80'],
  ['the head of the object if no file has it', 'env: prod', 'base.yaml', 'kind: NetworkPolicy'],
]

for (const [where, rendered, uri, written] of places) {
  test(`a place in a rendered object leads to ${where}`, () => {
    const led = toSources({ steps: [{ uri: 'rendered', range: rangeIn(RENDERED, rendered) }] })
    const { range } = led.steps[0] ?? {}
    assert.deepEqual(led, { steps: [{ uri, range: range && { ...range } }] })
    const lines = FILES[uri].split('\n')
    assert.equal(range && lines[range.start.line]?.slice(range.start.character, range.end.character), written)
  })
}

test('Other places stay, and fixes of rendered text are left out', () => {
  const range = rangeIn(RENDERED, 'app: web')
  const fix = { title: 'Rename', edits: [{ uri: 'rendered', range, newText: 'x' }] }
  assert.deepEqual(toSources({ uri: 'policy.yaml', range }), { uri: 'policy.yaml', range })
  assert.deepEqual(Object.keys(toSources({ uri: 'rendered', range, fix })), ['uri', 'range'])
  assert.deepEqual(toSources({ uri: 'rendered', range, fixes: [fix] }).fixes, [])
})
