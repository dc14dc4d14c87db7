import assert from 'node:assert/strict'
import { it } from 'vitest'
import { isUnreadList, objectsOfDocument } from '../../../server/src/analyzers/objects.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

function objectsAtDepth(depth: number) {
  const text = `${'{kind: List, items: ['.repeat(depth)}{kind: Role}${']}'.repeat(depth)}`
  const objects = parseStream(text).documents.flatMap(document => objectsOfDocument('list.yaml', document))
  return objects.map(object => ({ kind: object.kind, isUnread: isUnreadList(object) }))
}

it('Lists in Lists are read up to the limit', () => {
  assert.deepEqual(objectsAtDepth(INPUT_LIMITS.listDepth), [{ kind: 'Role', isUnread: false }])
})

it('a List below the limit is known to be unread', () => {
  assert.deepEqual(objectsAtDepth(INPUT_LIMITS.listDepth + 1), [{ kind: 'List', isUnread: true }])
})
