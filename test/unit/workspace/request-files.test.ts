import assert from 'node:assert/strict'
import { test } from 'vitest'
import { parseRequest } from '../../../server/src/request/parse-request.ts'
import { filesOf } from '../../support/snapshot.ts'

const object = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`
const files = filesOf([
  { uri: 'file:///shop/rules/web.yaml', text: object('web') },
  { uri: 'file:///shop/rules/db.yaml', text: object('db') },
  { uri: 'file:///shop/rules/prod/api.yaml', text: object('api') },
])

const rows: [path: string, names: string[] | undefined][] = [
  ['rules/web.yaml', ['web']],
  ['./rules/web.yaml', ['web']],
  ['rules', ['web', 'db']],
  ['./rules/', ['web', 'db']],
  ['/shop/rules/prod', ['api']],
  ['ules', undefined],
  ['/', undefined],
  ['.', undefined],
]
for (const [path, names] of rows) {
  test(`-f ${path} names ${names?.join(' and ') ?? 'nothing'}`, () => {
    const parsed = parseRequest(`kubectl delete --wait=false -f ${path}`, files)
    const found = 'requests' in parsed ? parsed.requests.map(one => 'verb' in one && one.name) : undefined
    assert.deepEqual(found, names)
  })
}

test('what kustomize builds from a folder is not known from its files', () => {
  assert('problem' in parseRequest('kubectl apply -k rules', files))
})
