/** Our builder gives the objects the same names, namespaces, labels, images and ports as the real kustomize. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, test } from 'vitest'
import { parseAllDocuments, stringify } from 'yaml'
import { runSync } from '../../server/src/base/task.ts'
import { fileOfText } from '../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot/snapshot.ts'
import { nodeToValue } from '../../server/src/yaml/value.ts'
import { pathWithRenderers } from './control-plane/renderers.ts'

const PATH = await pathWithRenderers()

const OBJECTS = `apiVersion: v1
kind: Namespace
metadata: {name: old}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web-app-1}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: db, namespace: old}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
  - {kind: ServiceAccount, name: web-app-1}
  - {kind: ServiceAccount, name: db, namespace: old}
  - {kind: ServiceAccount, name: default, namespace: old}
  - {kind: ServiceAccount, name: default}
  - {kind: ServiceAccount, name: guest, namespace: abroad}
  - {kind: ServiceAccount, name: stray}
  - {kind: User, name: alice}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: tools}
spec:
  jobTemplate:
    spec:
      template:
        spec:
          initContainers: [{name: a, image: tool}]
          containers:
            - {name: b, image: "tool:1"}
            - {name: c, image: "tool:1@sha256:aa"}
            - {name: d, image: "tool@sha256:aa"}
            - {name: e, image: "toolbox:1"}
            - {name: f, image: "example.com:5000/team/tool:1"}
`

const IMAGES = [
  '{name: tool, newTag: "2"}',
  '{name: tool, newName: example.com/tool}',
  '{name: tool, digest: "sha256:bb"}',
  '{name: tool, newName: new, newTag: "2", digest: "sha256:bb"}',
  '{name: "example.com:5000/team/tool", newTag: "2"}',
  '{name: ".*tool", newTag: "2"}',
  '{name: tool, newName: toolbox}, {name: toolbox, newTag: "3"}',
]

const transformer = (kind: string, fields: string) =>
  `transformers:\n  - |-\n    apiVersion: builtin\n    kind: ${kind}Transformer\n    metadata: {name: change, namespace: new}\n    ${fields}`

const namespaceTransformer = (fields: string) => transformer('Namespace', fields)

const AFFIXED_FIELDS = [
  '{path: metadata/name}',
  '{path: metadata/name, kind: ServiceAccount}',
  '{path: metadata/name, group: batch, version: v1}',
  '{path: spec/jobTemplate/spec/template/spec/containers/name, kind: CronJob}',
  '{path: metadata/labels/example.com\\/tier, kind: CronJob, create: true}',
  '{path: metadata/labels/tier}',
]

const PATCHES = [
  `target: {kind: ClusterRoleBinding}\n    patch: '[{"op": "remove", "path": "/subjects/0"}]'`,
  `target: {name: db}\n    patch: '[{"op": "replace", "path": "/metadata/name", "value": "store"}]'`,
  "patch: '{apiVersion: v1, kind: ServiceAccount, metadata: {name: db, namespace: old, labels: {a: b}}}'",
  "target: {kind: CronJob}\n    patch: '{apiVersion: batch/v1, kind: CronJob, metadata: {name: any}, $patch: delete}'",
  "target: {name: db}\n    options: {allowNameChange: true}\n    patch: '{apiVersion: v1, kind: ServiceAccount, metadata: {name: store}}'",
]

const labelPatch = (name: string) =>
  `patches:\n  - target: {name: '${name}'}\n    patch: '[{"op": "add", "path": "/metadata/labels", "value": {"a": "b"}}]'`

const SUBJECT_MODES = ['defaultOnly', 'allServiceAccounts', 'none']

const CHANGES = [
  ...[true, false].flatMap(isUnsetOnly => [
    ...SUBJECT_MODES.map(mode =>
      namespaceTransformer(`unsetOnly: ${isUnsetOnly}\n    setRoleBindingSubjects: ${mode}`),
    ),
    namespaceTransformer(
      `unsetOnly: ${isUnsetOnly}\n    fieldSpecs: [{path: metadata/name, kind: Namespace, create: true}]`,
    ),
    namespaceTransformer(
      `unsetOnly: ${isUnsetOnly}\n    fieldSpecs: [{path: spec/a/b, kind: CronJob, create: true}, {path: roleRef/name}, {path: spec/c}]`,
    ),
  ]),
  ...['.*-app-.*', 'web-[a-z]+-\\d', 'db|web', '(?i)DB', '^d.$', 'app'].map(labelPatch),
  ...IMAGES.map(items => `images: [${items}]`),
  transformer('ImageTag', 'imageTag: {name: tool, newTag: "2"}'),
  ...AFFIXED_FIELDS.map(spec => transformer('PrefixSuffix', `prefix: a-\n    suffix: -z\n    fieldSpecs: [${spec}]`)),
  ...['Prefix', 'Suffix'].map(kind =>
    transformer(kind, 'prefix: a-\n    suffix: -z\n    fieldSpecs: [{path: metadata/name}]'),
  ),
  ...PATCHES.map(fields => transformer('Patch', fields)),
]

function buildWithKustomize(files: Record<string, string>): unknown[] {
  const folder = mkdtempSync(join(tmpdir(), 'whichrule-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const output = execFileSync('kubectl', ['kustomize', folder], { env: { ...process.env, PATH }, encoding: 'utf8' })
  return parseAllDocuments(output).map(document => document.toJS())
}

function assertSameObjects(manifests: string, change: string): void {
  const files = { 'kustomization.yaml': `resources: [objects, .keep]\n${change}\n`, objects: manifests, '.keep': '' }
  const snapshot = createSnapshot(Object.entries(files).map(([uri, text]) => fileOfText({ uri, text })))
  const [target] = runSync(snapshot.targets()).built
  const objects = target?.resources.map(({ object }) => object) ?? []
  assert.deepEqual([target?.gaps, objects.filter(({ changedBy }) => changedBy !== undefined)], [[], []])
  const built = objects.map(({ root }) => JSON.parse(JSON.stringify(nodeToValue(root))))
  assert.deepEqual(new Set(built), new Set(buildWithKustomize(files)))
}

test.each(CHANGES)('%s', change => assertSameObjects(OBJECTS, change))

const service = (ports: readonly object[]) =>
  stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { ports } })

const PORT_PATCHES = [[2], [3, 1], [2, 9], [3, 9, 1, 8], [2, 9, 2, 9]].flatMap(ports => [
  { ports, protocol: 'TCP' },
  { ports, protocol: undefined },
])

// The order matters, because a later JSON patch names a port by its index.
test.each(PORT_PATCHES)('the order of ports after a patch of $ports with protocol $protocol', ({ ports, protocol }) => {
  const patch = service(ports.map((port, i) => ({ port, protocol, targetPort: 8080 + i })))
  assertSameObjects(service([1, 2, 3].map(port => ({ port, protocol }))), stringify({ patches: [{ patch }] }))
})
