import assert from 'node:assert/strict'
import { test } from 'vitest'
import { checkDocument } from '../../../server/src/features/check/diagnostics.ts'
import { check } from '../../../server/src/index.ts'
import { openTextIndex, type TextIndex } from '../../../server/src/workspace/text-index.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../../../server/src/yaml/document.ts'
import { parseStream } from '../../../server/src/yaml/stream.ts'
import { randomFrom } from '../../random.ts'
import { editStream, streamText } from '../../stream.ts'

const policy = (name: string, namespace: string, app: string, ingress: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}, namespace: ${namespace}}\nspec:\n  podSelector: {matchLabels: {app: ${app}}}\n  policyTypes: [Ingress]\n  ingress: ${ingress}\n`

const pod = (namespace: string, app: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${app}, namespace: ${namespace}, labels: {app: ${app}}}\nspec: {containers: [{name: main, ports: [{containerPort: 80}]}]}\n`

const APPS = ['web', 'api']
const NAMESPACES = ['shop', 'db']

/** Documents that change what is said about one another. */
const DOCUMENTS = [
  ...NAMESPACES.flatMap(namespace => APPS.map(app => pod(namespace, app))),
  ...NAMESPACES.flatMap(namespace =>
    APPS.flatMap(app => ['[]', '[{}]'].map(rules => policy(`p-${app}`, namespace, app, rules))),
  ),
  'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\n',
  '# nothing\n',
]

/** What they say depends on the namespace of others, and on whether they are patches. */
const BOUND = [
  'apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: web}\n',
  'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: {name: web}\nsubjects: [{kind: ServiceAccount, name: web, namespace: shop}]\n',
]
const KUSTOMIZATIONS = [
  '',
  'resources: [0.yaml, 1.yaml]\nnamespace: shop\n',
  'resources: [0.yaml]\nnamespace: db\npatches: [{path: 1.yaml}, {path: 2.yaml}]\n',
]

/** What is said of a text, in words that do not depend on the place of a document. */
const said = (problems: readonly { rule: string; path: string; message: string }[]) =>
  problems.map(({ rule, path, message }) => `${rule} ${path} ${message}`)

const problemsOf = (uri: string, at: StreamDocument, { findKustomizeUse, deployed }: TextIndex) =>
  checkDocument(uri, at, { findKustomizeUse }, undefined, deployed)

const saidByIndex = (index: TextIndex, streams: ReadonlyMap<string, YamlStream>) =>
  [...streams].flatMap(([uri, { documents }]) => documents.flatMap(at => said(problemsOf(uri, at, index))))

const saidAfresh = (streams: ReadonlyMap<string, YamlStream>) =>
  said(check([...streams].map(([uri, stream]) => ({ uri, text: streamText(stream) }))))

test('After any changes of any texts, the problems are the same as when all files are read again', () => {
  const random = randomFrom(7)
  const index = openTextIndex()
  const streams = new Map<string, YamlStream>()
  for (let round = 0; round < 150; round++) {
    const uri = `file:///${random(4)}.yaml`
    const text = Array.from({ length: random(4) }, () => DOCUMENTS[random(DOCUMENTS.length)]).join('---\n')
    const stream = text === '' ? undefined : parseStream(text)
    index.put(uri, stream)
    if (stream) streams.set(uri, stream)
    else streams.delete(uri)
    const inOrder = new Map([...streams].sort(([a], [b]) => (a < b ? -1 : 1)))
    assert.deepEqual(saidByIndex(index, inOrder), saidAfresh(inOrder))
  }
})

test('The same holds for files that kustomizations take in', () => {
  const random = randomFrom(5)
  const index = openTextIndex()
  const streams = new Map<string, YamlStream>()
  const documents = [...DOCUMENTS, ...BOUND, ...BOUND, ...BOUND]
  for (let round = 0; round < 150; round++) {
    const isOther = random(4) === 0
    const uri = `file:///${isOther ? 'kustomization' : random(3)}.yaml`
    const texts = isOther ? KUSTOMIZATIONS : documents
    const stream = parseStream(texts[random(texts.length)] ?? '')
    index.put(uri, stream)
    streams.set(uri, stream)
    const inOrder = new Map([...streams].sort(([a], [b]) => (a < b ? -1 : 1)))
    assert.deepEqual(saidByIndex(index, inOrder), saidAfresh(inOrder))
  }
})

test('As long as the state of a document stays the same, the same is said about it', () => {
  const random = randomFrom(11)
  const index = openTextIndex()
  const streams = new Map(['a', 'b', 'c'].map(uri => [uri, parseStream('')]))
  const before = new Map<YamlDocument, { state: number; said: string[] }>()
  let kept = 0
  for (let round = 0; round < 150; round++) {
    const uri = 'abc'[random(3)] ?? ''
    const text = DOCUMENTS[random(DOCUMENTS.length)] ?? ''
    const old = streams.get(uri) ?? parseStream('')
    const length = streamText(old).length
    const isLong = old.documents.length > 4
    const stream = editStream(old, { start: isLong ? 0 : length, end: length, newText: isLong ? text : `---\n${text}` })
    streams.set(uri, stream)
    index.put(uri, stream)
    for (const [uri, { documents }] of streams) {
      for (const at of documents) {
        const now = {
          state: index.stateOf(at.document),
          said: said(problemsOf(uri, at, index)),
        }
        const then = before.get(at.document)
        if (then?.state === now.state) {
          assert.deepEqual(now.said, then.said)
          kept++
        }
        before.set(at.document, now)
      }
    }
  }
  assert.ok(kept > 100)
})

test('A comment or other formatting does not change the state of related documents, and a value does', () => {
  const index = openTextIndex()
  const [web = '', api = ''] = APPS.map(app => policy(app, 'shop', app, '[]'))
  const stream = parseStream(`${web}---\n${api}`)
  const neighbour = stream.documents[1]?.document as YamlDocument
  const stateAfter = (newWeb: string): number => {
    index.put('file:///a.yaml', editStream(stream, { start: 0, end: web.length, newText: newWeb }))
    return index.stateOf(neighbour)
  }
  const state = stateAfter(web)
  assert.equal(stateAfter(`# why\n${web.replace('name: web', 'name:   "web"')}`), state)
  assert.notEqual(stateAfter(web.replace('name: web', 'name: other')), state)
})

test('A policy is checked again after a change of one without a namespace, which may be applied next to it', () => {
  const index = openTextIndex()
  const own = parseStream(policy('a', 'shop', 'web', '[]'))
  index.put('own.yaml', own)
  const stateAfter = (namespace: string) => {
    index.put('other.yaml', parseStream(policy('b', namespace, 'api', '[]')))
    return own.documents.map(({ document }) => index.stateOf(document))
  }
  const before = stateAfter('db')
  assert.deepEqual(stateAfter('ci'), before)
  assert.notDeepEqual(stateAfter('""'), before)
})
