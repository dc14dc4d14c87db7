import assert from 'node:assert/strict'
import { test } from 'vitest'
import { addExpectationToConfig } from '../../../server/src/config/add-expectation.ts'

const LINE = 'get pods --as ada => allowed'
const TARGET = 'targets:\n  prod:\n    kustomize: prod\n'

test.each([
  ['', `expect:\n  - ${LINE}\n`],
  ['# Ours.', `# Ours.\nexpect:\n  - ${LINE}\n`],
  ['# Ours.\r\n', `# Ours.\r\nexpect:\r\n  - ${LINE}\r\n`],
  ['---\n', `---\nexpect:\n  - ${LINE}\n`],
  ['expect:\n', `expect:\n  - ${LINE}\n`],
  ['namespace: shop # Ours.\n', `namespace: shop # Ours.\nexpect:\n  - ${LINE}\n`],
  [
    'expect:\r\n# Why.\r\n- a => b # c\r\nignore: []\r\n',
    `expect:\r\n# Why.\r\n- a => b # c\r\n- ${LINE}\r\nignore: []\r\n`,
  ],
  ['expect: [a => b]\n', `expect: [a => b, ${LINE}]\n`],
  ['expect:\n  - a => b\n---\nignore: []\n', `expect:\n  - a => b\n  - ${LINE}\n---\nignore: []\n`],
])('An expectation is appended to %j', (given, expected) => {
  assert.equal(addExpectationToConfig(given, LINE)?.text, expected)
})

test('An expectation goes under its target, even if the top list has it', () => {
  const top = `expect:\n  - ${LINE}\n`
  assert.deepEqual(addExpectationToConfig(top + TARGET, LINE, 'prod'), {
    text: `${top}${TARGET}    expect:\n      - ${LINE}\n`,
    range: { start: { line: 6, character: 8 }, end: { line: 6, character: 8 + LINE.length } },
  })
})

test('An expectation that is there already is only located', () => {
  const text = 'expect:\n  - a => b\n  - "get  pods --as ada=>allowed"\n'
  const added = addExpectationToConfig(text, LINE)
  assert.deepEqual([added?.text, added?.range.start.line], [text, 2])
})

test.each(['*/web -> db 80 => denied', 'get pods --as "a: b" => denied', 'GET /a #b => None'])('%s is quoted', line => {
  assert.match(addExpectationToConfig('', line)?.text ?? '', /^expect:\n {2}- ["'].*["']\n$/)
})

test.each([['expect: [\n'], ['expect: all good\n'], ['- a\n'], [TARGET, 'dev']])(
  '%j is not edited',
  (text, target?) => {
    assert.equal(addExpectationToConfig(text, LINE, target), undefined)
  },
)
