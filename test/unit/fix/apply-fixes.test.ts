import assert from 'node:assert/strict'
import { test } from 'vitest'
import type { Fix, Problem } from '../../../server/src/api/problem.ts'
import type { SourceText } from '../../../server/src/api/text.ts'
import { applyFixes } from '../../../server/src/features/fix/apply-fixes.ts'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check } from '../../../server/src/index.ts'
import { range, reportOn } from '../cli/report.ts'

type Edit = [line: number, start: number, end: number, newText: string, uri?: string]

const fixOf = (...edits: Edit[]): Fix => ({
  title: edits.map(([, , , newText]) => newText).join('+'),
  preferred: true,
  safe: true,
  edits: edits.map(([line, start, end, newText, uri = 'a']) => ({ uri, range: range(line, start, end), newText })),
})

const table: { name: string; text: string; fixes: Fix[]; result: string; applied: string[] }[] = [
  {
    name: 'fixes apart from each other are all applied, in whatever order they come',
    text: 'one two three',
    fixes: [fixOf([0, 8, 13, '3']), fixOf([0, 0, 3, '1']), fixOf([0, 4, 7, '2'])],
    result: '1 2 3',
    applied: ['3', '1', '2'],
  },
  {
    name: 'of overlapping fixes the first wins',
    text: 'abcdef',
    fixes: [fixOf([0, 1, 4, 'X']), fixOf([0, 3, 5, 'Y']), fixOf([0, 0, 6, 'Z']), fixOf([0, 4, 5, 'E'])],
    result: 'aXEf',
    applied: ['X', 'E'],
  },
  {
    name: 'two insertions at one place would leave their order open',
    text: 'ab',
    fixes: [fixOf([0, 1, 1, 'X']), fixOf([0, 1, 1, 'Y']), fixOf([0, 0, 1, 'Z'])],
    result: 'aXb',
    applied: ['X'],
  },
  {
    name: 'a fix of several edits is applied whole or not at all',
    text: 'a b c d',
    fixes: [fixOf([0, 0, 1, 'A']), fixOf([0, 0, 1, 'X'], [0, 4, 5, 'Y']), fixOf([0, 2, 3, 'B'], [0, 6, 7, 'D'])],
    result: 'A B c D',
    applied: ['A', 'B+D'],
  },
  {
    name: 'lines end with CR, LF or both, and stay as they are',
    text: 'a\r\nb\rc\nd',
    fixes: [fixOf([1, 0, 1, 'B']), fixOf([2, 0, 1, 'C']), fixOf([3, 0, 1, 'D'])],
    result: 'a\r\nB\rC\nD',
    applied: ['B', 'C', 'D'],
  },
  {
    name: 'a fix in a text that is not at hand is left alone',
    text: 'a',
    fixes: [fixOf([0, 0, 1, 'X'], [0, 0, 1, 'Y', 'elsewhere'])],
    result: 'a',
    applied: [],
  },
]

for (const { name, text, fixes, result, applied } of table) {
  test(name, () => {
    const done = applyFixes(new Map([['a', text]]), fixes)
    assert.equal(done.texts.get('a'), result)
    assert.deepEqual(
      done.applied.map(({ title }) => title),
      applied,
    )
  })
}

/** Creates a problem at each offset. Its fix replaces the whole text with the result of `fixed`. */
const problemsAt = (text: string, places: readonly number[], fixed: (at: number) => string): Problem[] =>
  places.flatMap(at => {
    const fixes = [fixOf([0, 0, text.length, fixed(at)])]
    return reportOn(text, [{ uri: 'a', range: range(0, at, at + 1), fixes }]).problems
  })

const placesOf = (text: string): number[] => [...text].flatMap((letter, i) => (letter === 'x' ? [i] : []))

test('fixes that are in the way of each other are applied one after the other', () => {
  const check = ([source]: SourceText[]) => {
    const { text } = source ?? { text: '' }
    return problemsAt(text, placesOf(text), at => `${text.slice(0, at)}y${text.slice(at + 1)}`)
  }
  const { texts, problems, fixed } = fixTexts([{ uri: 'a', text: 'xxx' }], check)
  assert.deepEqual([texts[0]?.text, problems, fixed.get('a')], ['yyy', [], ['yxx', 'yyx', 'yyy']])
})

test('a problem that only appears after a fix is reported and not fixed', () => {
  const check = ([source]: SourceText[]) => {
    const { text } = source ?? { text: '' }
    return problemsAt(text, placesOf(text).slice(0, 1), at => `${text.slice(0, at)}y${text.slice(at + 1)}`)
  }
  const { texts, problems } = fixTexts([{ uri: 'a', text: 'xxx' }], check)
  assert.deepEqual([texts[0]?.text, problems.length], ['yxx', 1])
})

test('a fix that leaves its problem in place is applied once', () => {
  const check = ([source]: SourceText[]) => problemsAt(source?.text ?? '', [0], () => `${source?.text}y`)
  assert.equal(fixTexts([{ uri: 'a', text: 'x' }], check).texts[0]?.text, 'xy')
})

test('a fix that is not safe waits for --unsafe', () => {
  const check = ([source]: SourceText[]) =>
    source?.text === 'x'
      ? problemsAt('x', [0], () => 'y').map(one => ({ ...one, fixes: one.fixes.map(fix => ({ ...fix, safe: false })) }))
      : []
  const fixed = (unsafe: boolean) => fixTexts([{ uri: 'a', text: 'x' }], check, { unsafe }).texts[0]?.text
  assert.deepEqual([fixed(false), fixed(true)], ['x', 'y'])
})

test('--fix does not change a file that it would make unreadable, and fixes the others', () => {
  const problemsIn = (texts: { uri: string; text: string }[]) =>
    texts.flatMap(({ uri, text }) => {
      if (text === 'broken') return reportOn(text, [{ uri, rule: 'yaml/syntax' }]).problems
      const better = uri === 'a' ? 'broken' : 'good'
      return text === 'bad' ? reportOn(text, [{ uri, fixes: [fixOf([0, 0, 3, better, uri])] }]).problems : []
    })
  const before = [
    { uri: 'a', text: 'bad' },
    { uri: 'b', text: 'bad' },
  ]
  const { texts, problems, rejected } = fixTexts(before, problemsIn)
  assert.deepEqual(
    texts.map(({ text }) => text),
    ['bad', 'good'],
  )
  assert.deepEqual([problems.length, rejected], [1, ['a']])
})

test('--fix leaves what cannot be written', () => {
  const problemsIn = () => reportOn('', [{ uri: 'a', fixes: [fixOf([0, 0, 1, 'y'])] }]).problems
  assert.equal(fixTexts([{ uri: 'a', text: 'x' }], problemsIn, { isWritable: () => false }).texts[0]?.text, 'x')
})

test('--fix --unsafe corrects the name of a field whose value the API server then rejects, whatever rule reports the name', () => {
  const role = (...metadata: string[]) =>
    ['apiVersion: rbac.authorization.k8s.io/v1', 'kind: Role', 'metadata:', '  name: a', ...metadata, ''].join('\n')
  for (const [wrong, right, entry] of [
    ['label', 'labels', 'app: web'],
    ['annotation', 'annotations', "sdewan-bucket-type-permission: '{}'"],
  ]) {
    const [before, after] = [wrong, right].map(key => role(`  ${key}:`, `    ${entry}`, '    not valid: x'))
    const { texts, rejected } = fixTexts([{ uri: 'a', text: before ?? '' }], check, { unsafe: true })
    assert.deepEqual([texts[0]?.text, rejected], [after, []])
  }
})
