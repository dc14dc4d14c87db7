import assert from 'node:assert/strict'
import { test } from 'vitest'
import { correctedDashColumn } from '../../../client/src/editing/typing.ts'

interface Row {
  it: string
  /** The last line begins with the typed dash. */
  text: string
  /** undefined: the dash is correct, or it is not clear where it belongs. */
  column?: number
}

const rows: readonly Row[] = [
  { it: 'below a key of an item', text: 'ports:\n  - port: 80\n    -', column: 2 },
  { it: 'below the second key', text: 'ports:\n  - port: 80\n    protocol: TCP\n    - ', column: 2 },
  { it: 'below a template line outside of the list', text: '{{- if .a }}\nports:\n  - port: 80\n    -', column: 2 },
  { it: 'below a comment and a blank line', text: 'ports:\n  - port: 80\n    # TLS\n\n    -', column: 2 },
  { it: 'below a finished list of an item', text: '- users: [a]\n  resources:\n    - group: ""\n  -', column: 0 },
  { it: 'below a nested list', text: '- - a: 1\n    -', column: 2 },
  { it: 'after the last item, as the first item of a key', text: '- ports:\n    - port: 80\n  -', column: 0 },
  { it: 'not below an item in its column', text: 'ports:\n  - port: 80\n  -' },
  { it: 'not below a word of a list', text: 'verbs:\n  - get\n  -' },
  { it: 'not as the first item of a key', text: 'spec:\n  ports:\n    -' },
  { it: 'not as the first item in the column of its key', text: 'spec:\n  ports:\n  -' },
  { it: 'not as the first item of the first key', text: '- from:\n    -' },
  { it: 'not in a line with other text', text: 'ports:\n  - port: 80\n    - cert-manager.io' },
  { it: 'not below a template line', text: '- ports:\n  {{- range .ports }}\n  -' },
  { it: 'not below a line of Jinja', text: '- ports:\n  {% for port in ports %}\n  -' },
  { it: 'not as the first item of a key with a comment', text: '- apiGroups: # core\n  -' },
  { it: 'not as the first item of a key with an anchor', text: '- verbs: &read\n  -' },
  { it: 'not without a list', text: 'metadata:\n  name: a\n  -' },
  { it: 'not in a block scalar', text: '- data: |-\n    first\n    -' },
  { it: 'not in a double-quoted string', text: '- note: "first\n    -' },
  { it: 'not in a single-quoted string', text: "- note: 'it''s\n    second\n    -" },
  { it: 'not in a block scalar with a comment', text: '- note: | # why\n    first\n    -' },
  { it: 'no document in a block scalar with a comment', text: 'data:\n  a: > # why\n    b: 1\n    ---' },
  { it: 'not in a string that starts below its key', text: '- note:\n    "first\n    second\n    -' },
  { it: 'below a closed string under its key', text: '- note:\n    "first\n    second"\n  -', column: 0 },
  { it: 'below a closed quote', text: 'ports:\n  - port: "http"\n    -', column: 2 },
  { it: 'below a closed quote with many escapes', text: `ports:\n  - name: "${'\\n'.repeat(60)}"\n    -`, column: 2 },
  { it: 'not after an escaped line break', text: '- note: "first\\\n    -' },
  { it: 'below an apostrophe', text: "ports:\n  - name: ada's\n    -", column: 2 },
  { it: 'not for a negative number', text: '- port: 80\n  -1' },
  { it: 'a new document', text: 'metadata:\n  name: a\n  ---', column: 0 },
  { it: 'a new document below a list', text: 'ports:\n  - port: 80\n  ---', column: 0 },
  { it: 'a new document below an open key', text: 'spec:\n  ---', column: 0 },
  { it: 'no document in a block scalar', text: 'data:\n  certificate: |\n    a\n    ---' },
]

for (const { it, text, column } of rows)
  test(`Dashes move: ${it}`, () => {
    const lines = text.split('\n')
    assert.equal(
      correctedDashColumn(line => lines[line] ?? '', lines.length - 1),
      column,
    )
  })
