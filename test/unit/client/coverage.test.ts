import assert from 'node:assert/strict'
import { test } from 'vitest'
import { renderAuditLogPage, renderCoveragePage } from '../../../client/src/coverage/page.ts'

test('The page about an audit log escapes texts, and shows the suggested rules', () => {
  const rows = [{ share: '100.0%', size: '1.0 kB', events: '3', what: 'get /<b> by alice', level: '' }]
  const suggestions = { title: 'To log less', yaml: '  - level: None\n' }
  const log = {
    title: 'Audit log',
    rows,
    notes: ['No event matches rule 2.'],
    suggestions,
    problems: ['a.log is gone'],
  }
  const html = renderAuditLogPage('Audit log', log, 'n')
  assert.match(html, /get \/&lt;b&gt; by alice/)
  assert.match(html, /<li>a\.log is gone<\/li><li>No event matches rule 2\.<\/li>/)
  assert.match(html, /<pre> {2}- level: None&#10;<\/pre>/)
})

test('The coverage page only offers to read logs where files can be read', () => {
  const link = /command:whichrule\.showAuditLog\?%5B%22file%3A%2F%2F%2Fp\.yaml%22%5D/
  assert.match(renderCoveragePage('', { groups: [] }, 'n', 'file:///p.yaml'), link)
  assert.doesNotMatch(renderCoveragePage('', { groups: [] }, 'n'), /showAuditLog/)
})

test('The coverage page begins with a summary and what is not logged', () => {
  const row = { rule: { text: 'rule 1' }, request: '', requests: [] }
  const rows = [
    { ...row, title: 'Exec', logged: 'Metadata', isLogged: true },
    { ...row, title: 'Attach', logged: 'not logged', isLogged: false },
  ]
  const html = renderCoveragePage('', { summary: 'Records 1 of 2', groups: [{ title: 'Running code', rows }] }, 'n')
  assert.match(html, /<h1>Records 1 of 2.*<h2>Not logged.*Attach.*"no-match">✗.*Running code.*Exec.*"match">✓/s)
})
