import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listRequestExamples } from '../../../server/src/features/editor/request-examples.ts'
import { explain, parseRequest } from '../../../server/src/index.ts'
import { supportedObjects } from '../../../server/src/workspace/snapshot/supported-objects.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

const role = (kind: string, rules: string, metadata = ''): string =>
  `apiVersion: rbac.authorization.k8s.io/v1\nkind: ${kind}\nmetadata: {name: r${metadata}}\nrules: [${rules}]\n`

function reasonFor(text: string, line: string): string {
  const parsed = parseRequest(line)
  assert.ok('requests' in parsed && parsed.requests[0])
  const [answer] = explain([{ uri: 'file:///role.yaml', text }], parsed.requests[0])
  assert.equal(answer?.word, 'Denied')
  return answer.reason.replace(/^.* has no binding\. Once it is bound, /, '')
}

const PODS = '{apiGroups: [""], resources: [pods], verbs: [get]}'
const WRITES = '{apiGroups: [batch.sdewan.akraino.org], resources: [mwan3rules], verbs: [create]}'
const ANNOTATION = `, annotations: {sdewan-bucket-type-permission: '{"mwan3rules": ["wheat"]}'}`
const CREATE = 'create mwan3rules.batch.sdewan.akraino.org'

test.each([
  ['get pods -n shop', 'rule 1 allows it'],
  ['list pods -n shop --as alice', 'rule 1 allows get, not list'],
  ['get pods', 'rule 1 allows it only in namespace shop'],
  ['delete secrets -n shop', 'still no rule allows it'],
  [`${CREATE} -n shop -l sdewan-bucket-type=wheat`, 'rule 2 allows it, and its annotation allows bucket wheat'],
  [`${CREATE} -n shop -l sdewan-bucket-type=rye`, 'rule 2 allows it, but its annotation denies bucket rye'],
  [`${CREATE} -n shop`, 'rule 2 allows it, but its annotation decides by the label sdewan-bucket-type'],
])('for %s, once the role is bound, %s', (line, reason) =>
  assert.equal(reasonFor(role('Role', `${PODS}, ${WRITES}`, `, namespace: shop${ANNOTATION}`), line), reason),
)

test.each([
  role('Role', PODS),
  role('Role', `${PODS}, ${WRITES}`),
  role('Role', WRITES, ANNOTATION),
  role('Role', '{apiGroups: [""], resources: [configmaps], resourceNames: [a], verbs: [create, update]}'),
  role('Role', '{apiGroups: ["*"], resources: ["*"], verbs: ["*"]}'),
  role('Role', '{apiGroups: [example.com], resources: ["*"], verbs: ["*"]}'),
  role('Role', '{apiGroups: ["*"], resources: [deployments], verbs: [list]}'),
  role('ClusterRole', '{apiGroups: [""], resources: [nodes/metrics], verbs: [get]}'),
  role('ClusterRole', '{nonResourceURLs: [/metrics], verbs: [get]}'),
  role('ClusterRole', '{nonResourceURLs: ["/logs/*"], verbs: [post]}'),
])('the first example matches the first rule of %s', text => {
  const [line = ''] = listRequestExamples(
    parseStream(text).documents.flatMap(document => supportedObjects('file:///role.yaml', document)),
  )
  assert.match(reasonFor(text, line), /^rule 1 allows it(?:$|, and)/)
})
