/** The page that shows what changed. */
import { expect, it } from 'vitest'
import { renderDiffPage } from '../../../client/src/diff/page.ts'
import { buildDiffSections } from '../../../server/src/output/diff/plan.ts'
import { diffAfter } from '../diff/project.ts'

const BINDING = `apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ann }
roleRef: { kind: ClusterRole, name: view }
subjects: [{ kind: User, name: ann }]`

it('starts with the change, and links the objects without a visible effect under "Not certain"', () => {
  const diff = diffAfter({}, { 'a.yaml': BINDING })
  const location = diff.permissions[0]?.location
  const notCompared = [{ target: '', reason: 'Role <a>', ...(location && { location }), showsNoEffect: true as const }]
  const { passing, omissions } = buildDiffSections({ ...diff, notCompared })
  const result = { totals: '', limits: [], blocks: passing, uncertainBlocks: omissions, notes: ['A note.'] }
  expect(renderDiffPage('', result, '', ({ uri }) => ({ path: uri, uri }))).toMatch(
    /User ann.*Not certain<\/h2>\n<p>Changed, but these files show no effect: <a [^>]+>Role &lt;a&gt;<\/a><\/p>.*A note/s,
  )
})

it('names the targets of a change, but not the current folder, or a file that is in no target', () => {
  const notCompared = ['', '.', 'prod'].map((target, i) => ({ target, reason: `reason ${i}` }))
  const { omissions } = buildDiffSections({ ...diffAfter({}, {}), notCompared })
  const result = { totals: '', limits: [], blocks: [], uncertainBlocks: omissions, notes: [] }
  const html = renderDiffPage('', result, '', ({ uri }) => ({ path: uri, uri }))
  const causes = Array.from(html.matchAll(/"notes cause">([^<]*)/g), ([, cause]) => cause)
  expect(causes).toEqual(['for prod'])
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
