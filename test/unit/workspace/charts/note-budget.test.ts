/** The search for notes such as "With x: denied" is only complete in the charts that have the asked pods. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { explain } from '../../../../server/src/index.ts'

const PODS = ['web', 'db']
  .map(name => `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}}}\n`)
  .join('---\n')

const policy = (name: string, spec: string) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: ${name}, namespace: shop}\nspec: ${spec}\n`

const TOGGLES = ['a', 'b', 'c', 'd', 'e', 'f']

/** Each rendering takes a large part of the budget. */
const SLOW_LOOP = '{{ range until 100 }}{{ range until 1000 }}{{ end }}{{ end }}\n'

const CHART = {
  'guard/Chart.yaml': 'apiVersion: v2\nname: guard\nversion: 1.0.0\n',
  'guard/values.yaml': TOGGLES.map(name => `${name}: false\n`).join(''),
  // The budget of all charts grows with the size of the files.
  'padding.yaml': `# ${'x'.repeat(500_000)}\n`,
  'guard/templates/db.yaml': SLOW_LOOP + policy('db', '{podSelector: {matchLabels: {app: db}}, ingress: [{}]}'),
  ...Object.fromEntries(
    TOGGLES.map(name => [
      `guard/templates/off-${name}.yaml`,
      `{{ if .Values.${name} }}\n${policy(name, '{podSelector: {}, policyTypes: [Egress]}')}{{ end }}\n`,
    ]),
  ),
}

function notesWithPodsIn(path: string): string[] {
  const files = Object.entries({ ...CHART, [path]: PODS }).map(([uri, text]) => ({ uri, text }))
  return explain(files, 'shop/web -> shop/db 80')[0]?.notes ?? []
}

test('every toggle of a chart with the asked pods is tried', () => {
  assert.deepEqual(
    notesWithPodsIn('guard/templates/pods.yaml'),
    TOGGLES.map(name => `With ${name}=true: denied`),
  )
})

test('the toggles of another chart are tried within a budget, and the rest is counted', () => {
  const notes = notesWithPodsIn('pods.yaml')
  const tried = notes.filter(note => /^With .=true/.test(note))
  assert.equal(notes[0], 'With a=true: denied')
  assert.equal(notes.at(-1), `Not tried: ${TOGGLES.length - tried.length} more of the files that are disabled`)
})
