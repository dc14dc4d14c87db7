import assert from 'node:assert/strict'
import { test } from 'vitest'
import { printableOutput } from '../../../server/src/cli/terminal/printable.ts'

const outputs: [name: string, format: string, output: string, printed: string][] = [
  ['a command at the start of a line', 'text', 'a\n \t::ADD-MASK::b', 'a\n \t\ufffd:ADD-MASK::b'],
  ['a command inside of a line', 'text', 'a ###[error]b', 'a ###\ufffderror]b'],
  ['a command in JSON', 'json', '"##[error]"', '"##\\u005berror]"'],
  ['a command in XML', 'junit', '::error::##[error]', '&#58;:error::##&#91;error]'],
  ['a command inside of an annotation', 'github', '::error::##[error]', '::error::##\ufffderror]'],
]

for (const [name, format, output, printed] of outputs) {
  test(`GitHub Actions cannot read ${name}`, () => assert.equal(printableOutput(output, format, false), printed))
}

test('IPv6 addresses are not taken for workflow commands', () => {
  const addresses = '::/0\n  ::1 -> shop/web\n::ffff:0:0/96\n::a -> ::b\n'
  assert.equal(printableOutput(addresses, 'text', false), addresses)
})
