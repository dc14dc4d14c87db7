import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { test } from 'vitest'
import { exampleProblems } from '../../../scripts/generate/examples.ts'
import { check } from '../../../server/src/index.ts'
import { rulePages } from '../../../server/src/rules/index.ts'
import { PRESETS } from '../../../server/src/rules/presets.ts'

/** Discouraged words, each with the replacement that the failure suggests. CONTRIBUTING.md lists the words to use. */
const REPLACED: readonly (readonly [RegExp, string])[] = [
  [/\b(?:nobody|somebody|everybody|anybody|whom)\b/i, 'no one, a user, everyone, anyone'],
  [/\bstands?\b/i, 'is, appears, is listed, belongs'],
  [/\bmend(?:s|ed|ing)?\b/i, 'fix'],
  [/\brefus(?:es?|ed|als?|ing)\b/i, 'reject'],
  [/\bcarr(?:y|ies|ied)\b/i, 'have'],
  [/\bbeside\b/i, 'next to, with, in addition to'],
  [/\bby (?:itself|themselves)\b/i, 'automatically, alone'],
  [/\bas (?:it|they) stands?\b|\bletter by letter\b/i, 'literally, as written'],
  [/\bwent with\b|\bgone since\b/i, 'removed in'],
  [/\bmisspelt\b/i, 'misspelled'],
  [/\b(?:lower|upper)[ -]case\b/i, 'lowercase, uppercase'],
  [/\bslips?\b/i, 'typo'],
  [/\bmeant is\b/i, 'Did you mean …?'],
  [/(?<!\bthere )\bis no (?!longer|more|less|later|need|one)[a-z]/i, 'is not a'],
  [/\b(?:e\.g|i\.e)\.|\betc\./i, 'for example, that is'],
  [/\bmostly\b/i, 'usually'],
  [/\banew\b/i, 'again'],
  [/\banyone RBAC allows\b/i, 'RBAC alone decides who'],
]

const MAX_LENGTH = 200

const root = new URL('../../../', import.meta.url)

/** What users read. Pages of rules are generated from the rules. */
const PAGES = ['README.md', 'docs', 'package.json', 'package.nls.json', 'snippets']

const filesIn = (path: string): string[] =>
  statSync(new URL(path, root)).isDirectory()
    ? readdirSync(new URL(path, root)).flatMap(name => filesIn(`${path}/${name}`))
    : [path]

/** Not prose: ids of rules, keys, other names in code, and "as nobody", which is a part of a request. */
const prose = (text: string): string =>
  text.replace(/\bas nobody\b|\b[\w-]+\/[\w./-]+|`[^`]*`|[\w-]+(?:\.[\w-]+)+/g, '')

const replacedWords = (place: string, text: string): string[] =>
  REPLACED.flatMap(([word, better]) => {
    const found = word.exec(prose(text))
    return found ? [`${place}: "${found[0]}", better: ${better}`] : []
  })

test('pages, settings and snippets use the plainest word', () => {
  const found = PAGES.flatMap(filesIn).flatMap(path =>
    readFileSync(new URL(path, root), 'utf8')
      .split('\n')
      .flatMap((line, i) => replacedWords(`${path}:${i + 1}`, line)),
  )
  assert.deepEqual([...new Set(found)], [])
})

const fixtures = filesIn('test/fixtures')
  .filter(path => !path.includes('.fixed.'))
  .flatMap(uri => {
    const text = readFileSync(new URL(uri, root), 'utf8')
    const kubernetesVersion = /^# on Kubernetes (\S+)$/m.exec(text)?.[1]
    return check([{ uri, text }], { presets: PRESETS, ...(kubernetesVersion && { kubernetesVersion }) })
  })
const examples = rulePages.flatMap(rule => (rule.docs.bad === undefined ? [] : exampleProblems(rule, rule.docs.bad)))

test('messages are short, use the plainest word and do not repeat the id of their rule', () => {
  const found = [...fixtures, ...examples].flatMap(({ rule, message: whole }) => {
    // The note about the assumed version is the same for every rule.
    const message = whole.replace(/ Kubernetes \S+ is assumed\..*/, '')
    const name = rule.split('/').at(-1)?.replaceAll('-', ' ') ?? ''
    return [
      ...replacedWords(rule, message),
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
