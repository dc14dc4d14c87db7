import assert from 'node:assert/strict'
import { test } from 'vitest'
import { createChecker } from '../../server/src/lsp/checker.ts'
import { readClient } from '../../server/src/lsp/client.ts'
import { converterFor } from '../../server/src/lsp/convert.ts'
import { openTextIndex } from '../../server/src/workspace/text-index.ts'
import { parseStream } from '../../server/src/yaml/stream.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1\n'
const ROLE = `${RBAC}kind: Role\nmetadata: {name: reader, namespace: shop}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]\n`
const BINDING = `${RBAC}kind: RoleBinding\nmetadata: {name: readers, namespace: shop}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}\nsubjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: alice}]\n`

test('After a change of a role, a binding is checked again, but not another role', () => {
  const converter = converterFor('utf-16')
  const checker = createChecker(converter, { client: readClient({ capabilities: {} }), docsBase: undefined })
  const index = openTextIndex()
  const uri = 'file:///work/rbac.yaml'
  const options = {}
  const fileContext = { ...index, options, locate: () => undefined }
  const { documents } = parseStream(`${ROLE}---\n${BINDING}`)
  index.put(uri, { documents })
  const isKnown = () => documents.map(({ document }) => checker.known(document, fileContext) !== undefined)
  for (const at of documents) checker.of(uri, at, fileContext)
  assert.deepEqual(isKnown(), [true, true])
  index.put('file:///work/other.yaml', parseStream(ROLE.replace('name: reader', 'name: writer')))
  assert.deepEqual(isKnown(), [true, false])
})
