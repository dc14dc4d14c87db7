/** The credit for examples and test data from other projects. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/paths.ts'

const read = (path: string): string => readFileSync(`${root}/${path}`, 'utf8')

/** The values of the field "source" in the JSON tables of test/cases. */
const sources = readdirSync(`${root}/test/cases`, { recursive: true, encoding: 'utf8' })
  .filter(name => name.endsWith('.json') && !name.startsWith('commands'))
  .flatMap(name =>
    Array.from(read(`test/cases/${name}`).matchAll(/^ *"source": "(.*)"/gm), ([, source = '']) => source),
  )

test('NOTICE names each repository that a test set comes from', () => {
  const repositories = new Set(sources.flatMap(source => /^([\w-]+\/[\w-]+)@/.exec(source)?.[1] ?? []))
  expect(repositories).toContain('mattfenwick/cyclonus')
  for (const repository of repositories) expect(read('NOTICE')).toContain(`https://github.com/${repository}\n`)
})

test('the source of a test set names no script that the repository lacks', () => {
  const words = sources.flatMap(source => source.split(/[ ()]/))
  expect(words.filter(word => /\.(py|mjs|ts|sh)$/.test(word) && !existsSync(`${root}/${word}`))).toEqual([])
})

test("the example from Kubernetes' documentation names its source and its license", () => {
  expect(read('examples/audit-policies/documentation-policy.yaml')).toMatch(
    /^#.* https:\/\/kubernetes\.io\/.*CC BY 4\.0/,
  )
})
