import { expect, it } from 'vitest'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { diffAfter } from './project.ts'

const HEADER = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\n'
const GRANT = 'roleRef: { kind: ClusterRole, name: cluster-admin }\nsubjects: [{ kind: User, name: mallory }]\n'
const BINDING = `${HEADER}metadata: { name: admin }\n${GRANT}`
const JSON_BINDING = JSON.stringify({
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: 'admin' },
  roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
  subjects: [{ kind: 'User', name: 'mallory' }],
})
const JSON_ACCOUNT = '{\n"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "a", "labels": {}}\n}'
const annotated = (value: string) => `${HEADER}metadata:\n  name: admin\n  annotations:\n    a: ${value}\n${GRANT}`

it.each([
  ['between comments that look like a template comment', `# {{/*\n${BINDING}# */}}\n`],
  ['between comments that look like a condition', `# {{ if false }}\n${BINDING}# {{ end }}\n`],
  ['after "{#" in a string', `${annotated('"{#"')}# #}\n`],
  ['after "{#" in a plain value', `${annotated('x{#')}# #}\n`],
  ['after a part that would hide a closing quote', annotated('"{{" # }}')],
  ['after a brace and a comment', `${HEADER}metadata: {#\n  name: admin }\n${GRANT}# #}\n`],
  ['among the items of any kind', `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\nitems: [${JSON_BINDING}]\n`],
  ['after another JSON object', `${JSON_ACCOUNT}\n${JSON_BINDING}\n\n`],
  ['after a byte order mark and a JSON object', `\ufeff${JSON_ACCOUNT}\r\n${JSON_BINDING}`],
  ['in YAML after a JSON object', `${JSON_ACCOUNT}\n${BINDING}`],
  ['after a JSON object and a marker', `${JSON_ACCOUNT} # a\n---\n${JSON_BINDING}`],
])('finds a binding %s', (_, text) => {
  const { permissions, notCompared } = diffAfter({}, { 'a.yaml': text })
  expect(permissions[0]).toMatchObject({
    subject: { name: 'mallory' },
    danger: expect.stringContaining('do everything'),
  })
  expect(permissions[0]?.dependsOn).toBeUndefined()
  expect(notCompared).toEqual([])
})

it('does not end a document at a definition in a string', () => {
  const text = annotated('|\n      {{ define "a" }}\n      b\n      {{ end }}')
  expect(diffAfter({}, { 'a.yaml': text }).permissions[0]?.subject.name).toBe('mallory')
})

it.each(['items: []', 'items:'])('does not apply an object with "%s"', items => {
  expect(diffAfter({ 'a.yaml': BINDING }, { 'a.yaml': `${BINDING}${items}\n` }).permissions[0]?.change).toBe('lost')
})

it('reports two JSON objects on one line, instead of leaving one out', () => {
  expect(diffAfter({}, { 'a.json': JSON_ACCOUNT + JSON_BINDING }).notCompared).toMatchObject([{ isError: true }])
})

it.each([
  'name: "{{ name }}" # {{ note }}',
  'name: {{ .Values.name }}',
  '{# a: b\nc: d #}\nname: e',
  '{{/* a: b\nc: d */}}\nname: e',
  'name: #@ data.values.name',
  'name: {name}',
])('still reads %j as a template', text => {
  expect(parseStream(text).documents[0]?.document.template).toBe(true)
})
