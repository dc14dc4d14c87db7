import assert from 'node:assert/strict'
import { test } from 'vitest'
import { createChecker, fileContextOf, type LookupSources } from '../../server/src/lsp/checker.ts'
import { readClient } from '../../server/src/lsp/client.ts'
import { converterFor } from '../../server/src/lsp/convert.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot.ts'
import { editedFile } from '../../server/src/workspace/source-file.ts'
import { parseStream } from '../../server/src/yaml/stream.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\n'
const ROLE = `${RBAC}kind: Role\nmetadata: {name: reader, namespace: shop}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]\n`
const BINDING = `${RBAC}kind: RoleBinding\nmetadata: {name: readers, namespace: shop}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}\nsubjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: alice}]\n`

test('After a change of a role, a binding is checked again, but not another role', () => {
  const converter = converterFor('utf-16')
  const checker = createChecker(converter, { client: readClient({ capabilities: {} }), docsBase: undefined })
  const [uri, other] = ['file:///work/rbac.yaml', 'file:///work/other.yaml']
  const options = {}
  const { documents } = parseStream(`${ROLE}---\n${BINDING}`)
  const otherRole = (verb: string) =>
    editedFile(other, parseStream(ROLE.replace('name: reader', 'name: writer').replace('[get]', `[${verb}]`)))
  let snapshot = createSnapshot([editedFile(uri, { documents }), otherRole('update')])
  const sources: LookupSources = {
    converter,
    workspace: { current: () => ({ snapshot, isRead: true }) },
    selections: { of: () => undefined },
    baselines: { find: () => undefined },
  }
  const fileContext = () => fileContextOf(sources, uri, options)
  const isKnown = () => documents.map(({ document }) => checker.known(document, fileContext()) !== undefined)
  for (const at of documents) checker.of(uri, at, fileContext())
  assert.deepEqual(isKnown(), [true, true])
  snapshot = snapshot.withFiles([[other, otherRole('patch')]])
  assert.deepEqual(isKnown(), [true, false])
})
