import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { describe, it } from 'vitest'
import { fixTexts } from '../../../server/src/features/fix/fix-texts.ts'
import { check, openWorkspace, parseRequest, type RbacOutcome } from '../../../server/src/index.ts'

const folder = new URL('../../../examples/rbac/', import.meta.url)
const texts = readdirSync(folder)
  .filter(uri => uri.endsWith('.yaml'))
  .map(uri => ({ uri, text: readFileSync(new URL(uri, folder), 'utf8') }))
const lines = readFileSync(new URL('requests.txt', folder), 'utf8').split('\n')

const MISTAKES = 'mistakes.yaml'

/** A line of requests.txt, and the comment above it. */
const asked = lines.flatMap((line, i) =>
  line === '' || line.startsWith('#') ? [] : [{ line, expected: (lines[i - 1] ?? '').replace(/^# /, '') }],
)

const explain = openWorkspace(texts).explain

function answerTo(line: string, explainer = explain): string {
  const parsed = parseRequest(line)
  assert('requests' in parsed, `${line} is a request`)
  const [answer, ...others] = parsed.requests.flatMap(request => explainer(request))
  assert(answer?.kind === 'rbac' && others.length === 0)
  return format(answer.outcome)
}

/** Who decides: RBAC, then the webhook where it is called. */
function format({ allowed, by = '', bucketPermission: bucket }: RbacOutcome): string {
  if (!allowed) return bucket?.rbac ? 'denied by the webhook' : 'denied by RBAC'
  const rule = `allowed by ${by.replace(/ rules\[(\d+)\]$/, (_, index: string) => ` rule ${Number(index) + 1}`)}`
  if (!bucket || bucket.webhook === 'not-called') return rule
  return bucket.by === 'unlabelled' ? `${rule}, the object has no label` : `${rule}, bucket by ${bucket.by}`
}

describe('the examples of RBAC', () => {
  for (const { line, expected } of asked) {
    it(`${line} is ${expected}`, () => assert.equal(answerTo(line), expected))
  }

  it('have nothing wrong but the mistakes, together and one by one', () => {
    const one = texts.flatMap(text => check([text]))
    const wrong = [...check(texts), ...one].filter(({ uri }) => uri !== MISTAKES)
    assert.deepEqual(
      wrong.map(({ uri, rule }) => `${uri} ${rule}`),
      [],
    )
  })

  it('have each mistake', () => {
    const found = check(texts).filter(({ uri }) => uri === MISTAKES)
    assert.deepEqual(
      found.map(({ severity, rule }) => `${severity} ${rule}`),
      [
        'warning sdewan/key-matches-nothing',
        'warning sdewan/key-matches-nothing',
        'warning sdewan/rules-disagree',
        'warning sdewan/key-matches-nothing',
        'error sdewan/annotation-wrong-place',
        'error sdewan/invalid',
        'warning sdewan/binding-ignored',
        'warning sdewan/binding-ignored',
        'warning sdewan/annotation-wrong-place',
      ],
    )
  })

  it('do what was intended after their mistakes are fixed, except for the group', () => {
    const corrected = fixTexts(texts, check, { isWritable: uri => uri === MISTAKES, unsafe: true })
    assert.deepEqual(
      corrected.problems.map(({ rule }) => rule),
      ['sdewan/binding-ignored'],
    )
    const explainer = openWorkspace(corrected.texts).explain
    const uplink = asked.flatMap(({ line }) => (line.includes(' uplink ') ? [answerTo(line, explainer)] : []))
    assert.deepEqual(
      uplink.map(answer => answer.split(',')[1] ?? answer),
      [
        ' bucket by Role lab/from-the-article',
        ' bucket by Role lab/star-from-the-article',
        ' bucket by Role lab/capital-from-the-article',
        ' bucket by Role lab/comma',
        ' bucket by Role lab/for-every-lab',
        'denied by the webhook',
      ],
    )
  })

  it('ask in their comments what requests.txt answers', () => {
    const comments = texts.flatMap(({ text }) =>
      Array.from(text.matchAll(/^# explain: (.*)$/gm), ([, request]) => request),
    )
    assert.equal(comments.length, 12)
    const known = new Set(asked.map(({ line }) => line))
    assert.deepEqual(
      comments.filter(request => !known.has(request ?? '')),
      [],
    )
  })
})
