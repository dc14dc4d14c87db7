import assert from 'node:assert/strict'
import { it } from 'vitest'
import { check } from '../../../server/src/index.ts'

const HEADER = ['apiVersion: audit.k8s.io/v1', 'kind: Policy', 'rules:']
const LEAK = '- level: RequestResponse'
const SHIELD = '- level: Metadata'
const [IF, ELSE, END, OUTPUT] = ['{% if a %}', '{% else %}', '{% endif %}', '{{ rules }}']

/** The lines of the rules, and the indexes of those that are reported. */
const CASES: Record<string, [lines: string[], reported: number[]]> = {
  'the branch next to one with output': [[IF, OUTPUT, ELSE, LEAK, END], [3]],
  'a rule before a condition': [[LEAK, IF, SHIELD, END], [0]],
  'a rule before output': [[LEAK, OUTPUT], [0]],
  'a rule after optional output': [[IF, OUTPUT, END, LEAK], [3]],
  'a rule after an optional shield': [[IF, SHIELD, END, LEAK], [3]],
  'both branches': [
    [IF, LEAK, ELSE, LEAK, END],
    [1, 3],
  ],
  'a rule after output': [[OUTPUT, LEAK], []],
  'a rule after a level that is filled in': [['- level: {{ level }}', LEAK], []],
  'a shield in each branch': [[IF, SHIELD, ELSE, SHIELD, END, LEAK], []],
  'shields under opposite conditions': [[IF, SHIELD, END, '{% if not a %}', SHIELD, END, LEAK], []],
  'a shield under the same condition': [[IF, SHIELD, END, IF, LEAK, END], []],
}

for (const [title, [lines, reported]] of Object.entries(CASES))
  it(`audit/credentials-logged in a template: ${title}`, () => {
    const problems = check([{ uri: 'file:///policy.yaml.j2', text: `${[...HEADER, ...lines].join('\n')}\n` }])
    const leaks = problems.filter(({ rule }) => rule === 'audit/credentials-logged')
    assert.deepEqual(
      leaks.map(({ range }) => range.start.line - HEADER.length),
      reported,
    )
  })
