import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { test } from 'vitest'
import { exampleProblems } from '../../../scripts/generate/examples.ts'
import { check } from '../../../server/src/index.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'

const MAX_LENGTH = 200

const root = new URL('../../../', import.meta.url)

const filesIn = (path: string): string[] =>
  statSync(new URL(path, root)).isDirectory()
    ? readdirSync(new URL(path, root)).flatMap(name => filesIn(`${path}/${name}`))
    : [path]

const fixtures = filesIn('test/fixtures')
  .filter(path => !path.includes('.fixed.'))
  .flatMap(uri => {
    const text = readFileSync(new URL(uri, root), 'utf8')
    const kubernetesVersion = /^# on Kubernetes (\S+)$/m.exec(text)?.[1]
    return check([{ uri, text }], { presets: PRESETS, ...(kubernetesVersion && { kubernetesVersion }) })
  })
const examples = rulePages.flatMap(rule => (rule.docs.bad === undefined ? [] : exampleProblems(rule, rule.docs.bad)))

test('messages are short and do not repeat the id of their rule', () => {
  const found = [...fixtures, ...examples].flatMap(({ rule, message: whole }) => {
    // The note about the assumed version is the same for every rule.
    const message = whole.replace(/ Kubernetes \S+ is assumed\..*/, '')
    const name = rule.split('/').at(-1)?.replaceAll('-', ' ') ?? ''
    return [
      ...(message.length > MAX_LENGTH
        ? [`${rule}: ${message.length} characters, at most ${MAX_LENGTH}: ${message}`]
        : []),
      ...(name.includes(' ') && message.toLowerCase().replaceAll('-', ' ').startsWith(name)
        ? [`${rule}: repeats the name of the rule: ${message}`]
        : []),
    ]
  })
  assert.deepEqual([...new Set(found)], [])
})
