import assert from 'node:assert/strict'
import { test } from 'vitest'
import { readClientCapabilities } from '../../server/src/lsp/connection/client.ts'
import { createPositionConverter } from '../../server/src/lsp/connection/convert.ts'
import { createChecker, createFileContext, type LookupSources } from '../../server/src/lsp/diagnostics/checker.ts'
import { editedFile } from '../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot/snapshot.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\n'
const ROLE = `${RBAC}kind: Role\nmetadata: {name: reader, namespace: shop}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]\n`
const BINDING = `${RBAC}kind: RoleBinding\nmetadata: {name: readers, namespace: shop}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}\nsubjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: alice}]\n`

/** Returns, for each document of a file, whether its cached results survive a change of another file. */
function keptAfter(text: string, before: string, after: string): boolean[] {
  const converter = createPositionConverter('utf-16')
  const checker = createChecker(converter, {
    client: readClientCapabilities({ capabilities: {} }),
    docsBase: undefined,
    logError: assert.fail,
  })
  const [uri, other] = ['file:///work/rbac.yaml', 'file:///work/other.yaml']
  const options = {}
  const { documents } = parseStream(text)
  let snapshot = createSnapshot([editedFile(uri, { documents }), editedFile(other, parseStream(before))])
  const sources: LookupSources = {
    converter,
    workspace: { lastBuilt: () => undefined, current: () => ({ snapshot, isRead: true }) },
    selections: { selectionFor: () => undefined },
    baselines: { find: () => undefined },
  }
  const fileContext = () => createFileContext(sources, uri, options)
  const isKnown = () => documents.map(({ document }) => checker.getIfValid(document, fileContext()) !== undefined)
  for (const at of documents) checker.get(uri, at, fileContext())
  assert(isKnown().every(Boolean))
  snapshot = snapshot.withFiles([[other, editedFile(other, parseStream(after))]])
  return isKnown()
}

test('After a change of a role, a binding is checked again, but not another role', () => {
  const otherRole = (verb: string) => ROLE.replace('name: reader', 'name: writer').replace('[get]', `[${verb}]`)
  assert.deepEqual(keptAfter(`${ROLE}---\n${BINDING}`, otherRole('update'), otherRole('patch')), [true, false])
})

test('A NetworkPolicy and a policy of another kind are checked again after a change of the other one', () => {
  const own = (port: number) =>
    `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a, namespace: shop}\nspec: {podSelector: {}, ingress: [{ports: [{port: ${port}}]}]}\n`
  const admin = (priority: number) =>
    `apiVersion: policy.networking.k8s.io/v1alpha2\nkind: ClusterNetworkPolicy\nmetadata: {name: a}\nspec: {tier: Admin, priority: ${priority}, subject: {namespaces: {}}}\n`
  assert.deepEqual(keptAfter(own(1), admin(1), admin(2)), [false])
  assert.deepEqual(keptAfter(admin(1), own(1), own(2)), [false])
  assert.deepEqual(keptAfter(own(1), own(1).replace('shop', 'lab'), own(2).replace('shop', 'lab')), [false])
  assert.deepEqual(keptAfter(own(1), admin(1), `# a note\n${admin(1)}`), [true])
})
