/** The message of a syntax error ends with the text that the real kubectl prints. kubectl needs no cluster for this. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'vitest'
import { check } from '../../server/src/index.ts'
import { SYNTAX_SENTENCES } from '../../server/src/yaml/errors/sentences.ts'
import { findProgram } from './control-plane/programs.ts'

const HEADER = 'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: reader}\n'

const KUBECTL_ERROR = /error converting YAML to JSON: yaml: (?:line \d+: )?(.+)/

/** Error recovery finds the cause of these errors before the place at which kubectl stops. */
const LATE_ERRORS = {
  quoteThatALaterLineCloses: 'a: "b\nc: "d"',
  bracketThatNoLineCloses: 'a: [b\nc:\n  - d',
  keyWithoutColonAboveItsChildren: 'a:\n  b\n    c: 1',
  itemWithoutSpace: 'a:\n  -b: 1\n    c: 2',
}

const EXAMPLES = [
  ...Object.entries(SYNTAX_SENTENCES).map(([name, { example }]) => [name, example]),
  ...Object.entries(LATE_ERRORS),
]

test.each(EXAMPLES)('%s has the text of kubectl', async (_, example) => {
  const text = `${HEADER}${example}\n`
  const args = ['label', '--local', '--filename=-', '--output=name', 'a=b']
  const { stderr } = spawnSync(await findProgram('kubectl'), args, { input: text, encoding: 'utf8' })
  const [, kubectlText] = KUBECTL_ERROR.exec(stderr) ?? assert.fail(`kubectl has no syntax error: ${stderr}`)
  const { message = '' } = check([{ uri: 'role.yaml', text }]).find(({ rule }) => rule === 'yaml/syntax') ?? {}
  assert.equal(message.split('cannot parse this file: ')[1], `${kubectlText}.`)
})
