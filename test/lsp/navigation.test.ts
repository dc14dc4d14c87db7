import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { DocumentHighlight, Location, TextEdit } from 'vscode-languageserver'
import { startClient } from '../support/lsp/client.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const FILES = {
  roles: `${RBAC}
kind: Role
metadata: { name: reader, namespace: other }
---
# explain: get pods a -n shop --as system:serviceaccount:shop:front
${RBAC}
kind: Role
metadata: { name: "reader", namespace: shop }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [get] }
`,
  binding: `${RBAC}
kind: RoleBinding
metadata: { name: readers, namespace: shop }
roleRef: { kind: Role, name: reader }
subjects: [{ kind: ServiceAccount, name: front }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: front, namespace: shop }
`,
  pod: `apiVersion: v1
kind: Pod
metadata: { name: web, namespace: shop, labels: { app: web } }
spec:
  serviceAccountName: front
  volumes: [{ name: data, csi: { driver: files.example.com } }]
---
apiVersion: v1
kind: Namespace
metadata: { name: shop, labels: { team: sales } }
`,
  policy: `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: db, namespace: data }
spec:
  podSelector: {}
  ingress:
    - from:
        - namespaceSelector: { matchLabels: { team: sales } }
          podSelector: { matchLabels: { app: web } }
# explain: shop/web -> data/(app=db) 80
# explain: ci/(app=job) -> data/(app=db) 80
`,
  driver: `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: { name: files.example.com }
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: fast }
provisioner: "files.example.com"
`,
  audit:
    'apiVersion: audit.k8s.io/v1\nkind: Policy\n# expect: list pods => Metadata\nrules:\n- { level: None, verbs: [get] }\n- level: Metadata\n',
}
type File = keyof typeof FILES

const uriOf = (name: string) => `file:///work/${name}.yaml`
const placeOf = ({ uri, range }: Location) => `${/(\w+)\.yaml/.exec(uri)?.[1]}:${range.start.line + 1}`

/** Sends a request at the first occurrence of `text`. */
async function ask<T>(
  method: string,
  file: File,
  text: string,
  params = {},
  more: Record<string, string> = {},
): Promise<T> {
  const client = await startClient({ workspaceFolders: ['file:///work'] })
  for (const [name, text] of Object.entries({ ...FILES, ...more })) client.open(text, uriOf(name))
  const lines = FILES[file].slice(0, FILES[file].indexOf(text) + 1).split('\n')
  const position = { line: lines.length - 1, character: lines.at(-1)?.length }
  return client.connection.sendRequest(`textDocument/${method}`, {
    textDocument: { uri: uriOf(file) },
    position,
    ...params,
  })
}

const PLACES: [method: string, file: File, text: string, places: string[]][] = [
  ['definition', 'binding', 'reader }', ['roles:8']],
  ['definition', 'binding', 'front', ['binding:9']],
  ['definition', 'binding', 'metadata', []],
  ['definition', 'pod', 'front', ['binding:9']],
  ['definition', 'pod', 'files.', ['driver:3']],
  ['definition', 'driver', '"files', ['driver:3']],
  ['definition', 'policy', 'team', ['pod:10']],
  ['definition', 'policy', 'app: web', ['pod:3']],
  ['definition', 'policy', 'podSelector: {}', []],
  ['definition', 'policy', 'shop/web', ['policy:7']],
  ['definition', 'policy', 'ci/', ['policy:5']],
  ['definition', 'roles', 'get pods', ['roles:10']],
  ['definition', 'audit', 'list pods', ['audit:6']],
  ['references', 'roles', '"reader"', ['binding:4']],
  ['references', 'roles', 'reader', []],
  ['references', 'pod', 'web', ['policy:9']],
  ['references', 'pod', 'front', ['binding:5', 'pod:5']],
  ['references', 'driver', 'files', ['driver:8', 'pod:6']],
]

for (const [method, file, text, places] of PLACES) {
  test(`The ${method} of ${text} in ${file}.yaml`, async () => {
    assert.deepEqual((await ask<Location[]>(method, file, text)).map(placeOf), places)
  })
}

test('A subject and its account are highlighted together, and other words are left to the editor', async () => {
  const found = await ask<DocumentHighlight[]>('documentHighlight', 'binding', 'front')
  assert.deepEqual(
    found.map(({ range }) => range.start.line + 1),
    [9, 5],
  )
  assert.equal(await ask('documentHighlight', 'binding', 'subjects'), null)
})

test('A name without references is left to the editor', async () => {
  assert.equal(await ask('documentHighlight', 'binding', 'readers'), null)
  assert.deepEqual(await ask('references', 'binding', 'readers', { context: { includeDeclaration: true } }), [])
})

interface RenamedFile {
  textDocument: { uri: string; version: number | null }
  edits: TextEdit[]
}

async function rename(newName: string, more: Record<string, string> = {}): Promise<RenamedFile[]> {
  const edit = await ask<{ documentChanges: RenamedFile[] }>('rename', 'binding', 'reader }', { newName }, more)
  return edit.documentChanges
}

const listUris = (files: readonly RenamedFile[]) => files.map(({ textDocument }) => textDocument.uri)

test('A rename names the version of each file, so that an editor can refuse it for a changed text', async () => {
  const versions = (await rename('a')).map(({ textDocument }) => textDocument.version)
  assert.deepEqual(versions, [1, 1])
})

test('A role is renamed with its bindings, in quotes where YAML needs them', async () => {
  const edits = (await rename('yes')).flatMap(({ textDocument: { uri }, edits: own }) =>
    own.map(({ range, newText }) => `${placeOf({ uri, range })} ${newText}`),
  )
  assert.deepEqual(edits, ['roles:8 "yes"', 'binding:4 "yes"'])
})

test('A role is renamed although a patch has its name for another kind', async () => {
  const more = { kustomization: 'patches: [{ path: a.yaml, target: { kind: ConfigMap, name: reader } }]' }
  assert.deepEqual(listUris(await rename('a', more)), [uriOf('roles'), uriOf('binding')])
})

const fluxWithPatchOf = (kind: string) => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: shop }
spec:
  patches: [{ target: { kind: ${kind}, name: reader }, patch: '[]' }]
`

test('A role is renamed although Flux patches another kind with its name', async () => {
  const more = { flux: fluxWithPatchOf('Deployment') }
  assert.deepEqual(listUris(await rename('a', more)), [uriOf('roles'), uriOf('binding')])
})

const REFUSED: [text: string, newName: string, more: Record<string, string>, message: RegExp][] = [
  ['front', 'shop', {}, /Only roles/],
  ['readers', 'a', {}, /Only roles that are in these files/],
  ['reader }', 'a', { flux: fluxWithPatchOf('Role') }, /flux.yaml uses the name/],
  ['reader }', 'a/b', {}, /not a valid name/],
  ['reader }', 'a', { copy: FILES.roles }, /another Role "reader"/],
  ['reader }', 'a', { taken: FILES.roles.replaceAll('reader', 'a') }, /already is a Role "a"/],
  [
    'reader }',
    'a',
    { kustomization: 'patches: [{ path: a.yaml, target: { name: reader } }]' },
    /kustomization.yaml uses/,
  ],
]

for (const [text, newName, more, message] of REFUSED)
  test(`Rename is refused: ${message.source}`, () =>
    assert.rejects(ask('rename', 'binding', text, { newName }, more), message))
