import assert from 'node:assert/strict'
import { test } from 'vitest'
import { openWorkspace } from '../../../server/src/index.ts'
import { sourcesOf } from '../diff/project.ts'

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'

const account = (name: string) => `---\napiVersion: v1\nkind: ServiceAccount\nmetadata: {name: blog-${name}}\n`

const role = (name: string, resource: string) => `---
${RBAC}
kind: Role
metadata: {name: ${name}}
rules: [{apiGroups: [""], resources: [${resource}], verbs: [get]}]
---
${RBAC}
kind: RoleBinding
metadata: {name: ${name}}
roleRef: {kind: Role, name: ${name}}
subjects: [{kind: ServiceAccount, name: blog-${name}}]
`

/** A chart whose components are disabled. Each of them takes many steps to render. */
function openChart(count: number) {
  const names = Array.from({ length: count }, (_, i) => `part${i}`)
  const templates = names.map(name => [
    `blog/templates/${name}.yaml`,
    `{{- if .Values.${name} }}{{ $_ := until 100000 }}\n${account(name)}${role(name, 'secrets')}{{- end }}\n`,
  ])
  return openWorkspace(
    sourcesOf({
      'blog/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0\n',
      'blog/values.yaml': names.map(name => `${name}: false\n`).join(''),
      'blog/templates/web.yaml': account('web') + role('web', 'pods'),
      // The steps of all charts are limited by the size of their files.
      'blog/padding.txt': 'x'.repeat(900_000),
      ...Object.fromEntries(templates),
    }),
  )
}

const CUT = /Not tried: further values of the chart blog/

test.each([
  [2, false],
  [14, true],
])('the search for the values of %i components says whether it has used up its budget', (count, isCut) => {
  const { advice = [] } = openChart(count).allow('get secrets -n default --as default/blog-web')
  assert.equal(CUT.test(advice.join()), isCut)
})
