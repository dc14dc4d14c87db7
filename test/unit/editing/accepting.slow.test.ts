import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { parse } from 'yaml'
import { guardedRoleExample } from '../../../server/src/analyzers/rbac/rules/sdewan/examples.ts'
import type { Completion } from '../../../server/src/features/editor/completion/completion.ts'
import { indentFollowingLines } from '../../../server/src/features/editor/completion/snippet.ts'
import { seed } from '../../support/amount.ts'
import { randomFrom } from '../../support/random.ts'
import { withEdits } from '../../support/ranges.ts'
import { completions } from './completing.ts'

const FOLDER = new URL('../../../examples/', import.meta.url)
const documents = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .map(name => name.replaceAll('\\', '/'))
  .filter(name => name.endsWith('.yaml') && !name.includes('mistakes'))
  .sort()
  .flatMap(name => readFileSync(new URL(name, FOLDER), 'utf8').split(/^---\n/m))
  .map(text => text.replaceAll(/^ *#.*\n/gm, ''))

/** The text after accepting, with the indentation that editors add. */
function accepted(text: string, { range, removes, newText }: Completion): string {
  const before = text.split('\n')[range.start.line]?.slice(0, range.start.character) ?? ''
  const edit = { range, newText: indentFollowingLines(newText, before.search(/[^ ]|$/)) }
  return withEdits(text, removes ? [{ range: removes, newText: '' }, edit] : [edit])
}

/** Each key and value with the keys above it: "/rules", "/rules/verbs", "/rules/verbs=get". It throws on invalid JSON. */
function partsOf(value: unknown, path = ''): string[] {
  if (typeof value === 'string' && path.endsWith('-permission') && value !== '') return partsOf(JSON.parse(value), path)
  if (Array.isArray(value)) return value.flatMap(item => partsOf(item, path))
  if (value === null || typeof value !== 'object') return value === null ? [] : [`${path}=${value}`]
  return Object.entries(value).flatMap(([key, inner]) => [`${path}/${key}`, ...partsOf(inner, `${path}/${key}`)])
}

/** A template of a chart is only YAML after its actions have become text. The start and the end of a loop print nothing. */
const parseRendered = (text: string): unknown =>
  parse(text.replaceAll(/^\{\{- (?:range .*|end) \}\}$/gm, '').replaceAll(/\{\{.*?\}\}/g, 'rendered'))

function without(all: readonly string[], others: readonly string[]): string[] {
  const left = [...others]
  return all.filter(one => !left.includes(one) || !left.splice(left.indexOf(one), 1))
}

/** What is wrong with the text after accepting. `replaces`: the number of values that the cursor is in. */
function faultOf(original: string, after: string, { label }: Completion, replaces: number): string | undefined {
  try {
    const [old, now] = [partsOf(parseRendered(original)), partsOf(parseRendered(after))]
    const lost = without(old, now).filter(part => part.includes('='))
    const word = label.replace(/^- |: \{\}$|^""$/g, '')
    const isWord = (part: string) => part.endsWith(`=${word}`) || part.endsWith(`/${word}`)
    if (lost.length > replaces) return `loses ${lost}`
    return (replaces > 0 ? now : without(now, old)).some(isWord) ? undefined : 'is not a key or value of its own'
  } catch (error) {
    return String(error).split('\n')[0]
  }
}

/** A key that stays where it was typed, left of the next line, may be the one that this line lacks. */
function adoptsNextLine(text: string, { kind, range, newText }: Completion): boolean {
  const [own = '', ...below] = text.split('\n').slice(range.start.line)
  const [start = ''] = /^[ -]*/.exec(own) ?? []
  const isAsTyped = kind === 'field' && range.start.character === start.length && /^[^ -]/.test(newText)
  const next = below.find(line => line.trim() !== '') ?? ''
  return isAsTyped && next.search(start.includes('-') ? /\S/ : /[^ -]/) > own.search(/\S|$/)
}

describe('accepting a suggestion in the examples', () => {
  const random = randomFrom(seed)

  function check(places: (text: string) => string[], replaces: number): void {
    const faults: string[] = []
    let count = 0
    for (const original of documents) {
      for (const marked of places(original)) {
        const { text, found } = completions(marked)
        for (const one of found.filter(({ kind }, i) => kind !== 'snippet' && (i === 0 || random(found.length) < 2))) {
          if (adoptsNextLine(text, one)) continue
          count++
          const fault = faultOf(original, accepted(text, one), one, replaces)
          const near = /(?:.*\n){0,2}.*‸.*\n.*/.exec(marked)?.[0]
          if (fault) faults.push(`${JSON.stringify(one.newText)} ${fault}\n${near}`)
        }
      }
    }
    assert.equal(faults.join('\n\n'), '')
    assert.ok(count > 100, String(count))
  }

  const insertions = (text: string, where: RegExp, typed: () => string): string[] =>
    Array.from(text.matchAll(where), ({ index }) => text.slice(0, index) + typed() + text.slice(index))
  const pick = (...texts: string[]): string => texts[random(texts.length)] ?? ''
  const letter = (): string => pick('', ...'acgmnprsv')

  it('on a new line, in any column, adds it and changes nothing else', () => {
    const line = () => `\n${' '.repeat(random(12))}${pick('', '', '- ')}${letter()}‸`
    check(text => insertions(text, /\n/g, line), 0)
  })

  it('next to brackets, braces and commas adds it and changes nothing else', () => {
    const word = () => pick('‸', '"‸"', `${letter()}‸`)
    check(text => insertions(text, /(?<![[{])(?=[\]}])/g, () => `, ${word()}`), 0)
    check(text => insertions(text, /(?<=[[{]|, )/g, () => `${word()}, `), 0)
  })

  it.each([
    `'{‸}'`,
    `'{"‸}'`,
    `'{"m‸"}'`,
    '"{‸}"',
    '"{\\"‸}"',
    '"{\\"m‸\\"}"',
    `'{"cnfnats": ["‸]}'`,
    `'{"‸, "cnfnats": ["a"]}'`,
    `'{"cnfnats": ‸}'`,
    `"{\\"cnfnats\\": [‸]}"`,
  ])('in the annotation %s gives valid JSON', annotation => {
    const { text, found } = completions(guardedRoleExample(annotation))
    assert.ok(found.length > 0)
    for (const one of found) assert.equal(faultOf('', accepted(text, one), one, 0), undefined, accepted(text, one))
  })

  it('at the edge of a word replaces at most one value', () => {
    const edges = /(?<=[[\]{,] ?|: |- )(?![\w"./-]+"?:)|(?=[\]},\n])/g
    check(text => insertions(text, edges, () => '‸').filter(() => random(3) === 0), 1)
  })
})

describe('a value below a list item', () => {
  const role = (last: string) =>
    `apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules:\n  - verbs:\n      - update\n${last}\n    resources: [pods]\n`

  it.each(['pat', '- pat'])('gets the dash and the column of the list: %s', typed => {
    for (let column = 0; column < 12; column++) {
      const { text, found } = completions(role(`${' '.repeat(column)}${typed}‸`))
      const results = found.filter(({ label }) => label.endsWith('patch')).map(one => accepted(text, one))
      assert.deepEqual(results, [role('      - patch')], `column ${column}`)
    }
  })
})

it('a key with its colon is not replaced by an item of the list above it', () => {
  const role =
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nrules:\n- resources:\n  - jobs\n  verbs:‸\n  - get\n'
  const { text, found } = completions(role)
  for (const completion of found) assert.match(accepted(text, completion), /verbs:/)
})

it('a key in the wrong column of a template is not completed there', () => {
  const role =
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata:\n      l‸\n  name: {{ .Release.Name }}\n'
  assert.deepEqual(completions(role).found, [])
})
