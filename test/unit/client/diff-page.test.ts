/** The page that shows what changed. */
import { expect, it } from 'vitest'
import { renderDiffPage } from '../../../client/src/diff/page.ts'
import type { Diff, NotCompared } from '../../../server/src/api/diff.ts'
import { buildDiffSections } from '../../../server/src/output/diff/plan.ts'
import { diffAfter } from '../diff/project.ts'

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ann }
roleRef: { kind: ClusterRole, name: view }
subjects: [{ kind: User, name: ann }]`

const omission = (subject: string, more: Partial<NotCompared>): NotCompared => ({
  target: '',
  reason: subject,
  why: 'no-effect',
  change: { action: 'changes', subject },
  ...more,
})

function render(diff: Diff, notes: string[] = []): string {
  const { passing, omissions } = buildDiffSections(diff)
  const result = { totals: '', limits: [], blocks: passing, uncertainBlocks: omissions, notes }
  return renderDiffPage('', result, '', ({ uri, isRemoved }) => ({
    path: uri.replace('file:///project/', ''),
    uri: isRemoved ? `baseline:${uri}` : uri,
  }))
}

it('starts with the change, and links the objects without a visible effect under "Not certain"', () => {
  const diff = diffAfter({}, { 'a.yaml': BINDING })
  const location = diff.permissions[0]?.location
  const notCompared = [omission('Role <a>', { ...(location && { changedLine: location }), showsNoEffect: true })]
  expect(render({ ...diff, notCompared }, ['A note.'])).toMatch(
    /User ann.*Not certain<\/h2>\n[^\n]*<a [^>]+>a\.yaml:\d<\/a> changes Role &lt;a&gt;<.*These files show no effect.*A note/s,
  )
})

it.each([
  ['sets', '\n    rbac: true', 'file'],
  ['removes', '', 'baseline:file'],
])('links the line that %s a value of a chart that was not read', (verb, value, scheme) => {
  const release = (more: string) => ({
    'db.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: db, namespace: shop }
spec:
  chart: { spec: { chart: db } }
  values:
    mode: a${more}
`,
  })
  const html = render(diffAfter(release('\n    rbac: false'), release(value)))
  const [, link = '', text] = /<a ([^>]+)>db\.yaml:8<\/a> ([^<]*)/.exec(html) ?? []
  expect(text, html).toBe(`${verb} rbac of chart db`)
  expect(decodeURIComponent(link)).toContain(`["${scheme}:///project/db.yaml",{"start":{"line":7,`)
  expect(html).toContain('<p class="notes">The address of the chart is not in these files.</p>')
})

it('names the targets of a change that was not compared if it has several', () => {
  const listNotes = (...targets: string[]) => {
    const html = render({ ...diffAfter({}, {}), notCompared: targets.map(target => omission('a', { target })) })
    return Array.from(html.matchAll(/"notes">([^<]*)/g), ([, note]) => note)
  }
  expect(listNotes('', 'envs/dev', 'envs/prod')).toEqual(['These files show no effect. Affects dev and prod.'])
  expect(listNotes('', '.')).toEqual(['These files show no effect.'])
})

it.each([
  ['charts/shop/values-eu.yaml', true],
  ['charts/shop', false],
])('names the only target %s unless the path of the change shows it', (target, isNamed) => {
  const { passing } = buildDiffSections(diffAfter({}, { 'a.yaml': BINDING }))
  const blocks = passing.map(block => ({ ...block, targets: [target] }))
  const result = { totals: '', limits: [], blocks, uncertainBlocks: [], notes: [] }
  const html = renderDiffPage('', result, '', ({ uri }) => ({ path: 'charts/shop/templates/a.yaml', uri }))
  expect(html.includes(` · for ${target}</p>`)).toBe(isNamed)
})
