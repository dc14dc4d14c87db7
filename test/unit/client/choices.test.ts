import assert from 'node:assert/strict'
import { test } from 'vitest'
import { listRequestChoices, type RequestSuggestion } from '../../../client/src/explain/choices.ts'
import { addRequestToHistory } from '../../../client/src/explain/history.ts'
import { historyKeysForKinds, requestTextsForKinds } from '../../../client/src/explain/kind-texts.ts'
import { analyzers } from '../../../server/src/analyzers/index.ts'
import { explain, parseRequest } from '../../../server/src/index.ts'

const { forms } = requestTextsForKinds(['audit-policy'])

const nothing: RequestSuggestion = { typed: '', recent: [], examples: [], forms }

/** "heading: label" for each choice. */
const rows = (offer: Partial<RequestSuggestion>): string[] =>
  listRequestChoices({ ...nothing, ...offer }).flatMap(({ heading, choices }) =>
    choices.map(({ label }) => `${heading}: ${label}`),
  )

const POLICY = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]\n'
const answersTo = (request: string) => ({
  request: [],
  answers: [
    {
      title: request,
      explanations: explain([{ uri: 'policy.yaml', text: POLICY }], request).map(one => ({ ...one, engine: 'Audit' })),
    },
  ],
})

test('in an empty box, Enter takes the sample request, also if there are recent requests', () =>
  assert.deepEqual(rows({ recent: ['GET /livez', 'GET /version'], examples: ['GET /healthz'] }).slice(0, 4), [
    ': GET /healthz',
    'recent: GET /livez',
    'recent: GET /version',
  ]))

test('the first row, which Enter accepts, has no heading', () => {
  const [first] = listRequestChoices({ ...nothing, recent: ['GET /livez'] })
  assert.deepEqual(first, {
    heading: '',
    choices: [{ kind: 'recent', label: 'GET /livez', request: 'GET /livez', description: 'recent' }],
  })
  assert.equal(
    listRequestChoices({ ...nothing, typed: 'GET /livez', recent: ['GET /livez/ping'] })[0]?.choices[0]?.kind,
    'typed',
  )
})

for (const { id } of analyzers) {
  test(`the box for ${id} asks for an error, and its forms are valid requests`, () => {
    const { placeholder, forms } = requestTextsForKinds([id])
    assert.match(placeholder, /^Paste an error/)
    const requests = forms.map(({ request }) => request)
    assert.deepEqual(
      requests.filter(request => !('requests' in parseRequest(request))),
      [],
    )
    assert(forms.length > 2)
  })
}

test('a file with several kinds has the forms of all of them, without repetition', () => {
  const labels = (ids: readonly string[]) => requestTextsForKinds(ids).forms.map(({ label }) => label)
  const ids = analyzers.map(({ id }) => id)
  assert.deepEqual(new Set(labels(ids)), new Set(ids.flatMap(id => labels([id]))))
  assert.equal(new Set(labels(ids)).size, labels(ids).length)
  assert.deepEqual(labels(['network-policy', 'network-policy']), labels(['network-policy']))
})

test('earlier requests are offered for every kind that supports them', () => {
  assert.deepEqual(historyKeysForKinds(['audit-policy']), historyKeysForKinds(['rbac', 'audit-policy']))
  assert.notDeepEqual(historyKeysForKinds(['audit-policy']), historyKeysForKinds(['network-policy']))
  assert.equal(historyKeysForKinds([]).length, 1)
})

test('questions about the cursor come first, until the user types', () => {
  const questions = [{ title: 'Can web reach...', start: 'web -> ' }]
  assert.deepEqual(rows({ questions, recent: ['a -> b 80'] }), [': Can web reach...', 'recent: a -> b 80'])
  const said = { problem: { message: 'A port is missing.', offset: 8 } }
  assert.deepEqual(rows({ questions, typed: 'web -> d', said, completions: ['web -> db 80'] }), [': web -> db 80'])
})

test("the typed text is the first choice, with the policy's answer", () => {
  const typed = 'GET /healthz as alice'
  const [first] = listRequestChoices({ ...nothing, typed, said: answersTo(typed) })
  assert.deepEqual(first?.choices, [
    {
      kind: 'typed',
      label: typed,
      request: typed,
      detail: '✓ Logged at level Metadata · The only rule matches',
    },
  ])
})

test('half a name gets completions, and no answer', () => {
  const typed = 'get pods --as ju'
  const detail = (line: string) =>
    listRequestChoices({ ...nothing, typed, said: answersTo(typed), completions: [line] })[0]?.choices[0]?.detail
  assert.equal(detail(`${typed}n `), undefined)
  assert.match(detail(`${typed} -l a=b`) ?? '', /Logged/)
})

test.each(['7070', '70'])('the port %s gets an answer, whichever port is suggested', port => {
  const offer = { ...nothing, typed: `a -> b ${port}`, said: answersTo('get pods'), completions: ['a -> b TCP 7070'] }
  assert.ok(listRequestChoices(offer)[0]?.choices[0]?.detail)
})

test('an invalid request shows the reason and the place of the error', () => {
  const [first] = listRequestChoices({
    ...nothing,
    typed: 'get pods --frm x',
    said: { problem: { message: 'No flag.', offset: 9 } },
  })
  assert.deepEqual(first?.choices, [
    { kind: 'problem', label: 'No flag.', request: 'get pods --frm x', detail: 'get pods ▸--frm x' },
  ])
})

test('the forms are shown until the text is a request', () => {
  const headings = (offer: Partial<RequestSuggestion>) =>
    listRequestChoices({ ...nothing, ...offer }).map(({ heading }) => heading)
  assert(headings({ typed: 'GE', said: { problem: { message: 'Not a verb.', offset: 0 } } }).includes('forms'))
  assert(!headings({ typed: 'GET /a', said: answersTo('GET /a') }).includes('forms'))
})

test('the forms with their invented names only appear once it is known that the files give no example', () => {
  const said = { problem: { message: 'Not a verb.', offset: 0 } }
  assert.deepEqual(rows({ typed: 'xy', said, examples: ['get pods -n kiln'] }), [
    ': Not a verb.',
    'example: get pods -n kiln',
  ])
  assert.deepEqual(rows({ examples: undefined }), [])
})

test('typing filters earlier requests and examples, and nothing is offered twice', () =>
  assert.deepEqual(
    rows({
      typed: 'heal',
      said: answersTo('GET /a'),
      recent: ['GET /healthz', 'GET /livez'],
      examples: ['GET /healthz', 'get pods'],
    }),
    [': heal', 'example: GET /healthz'],
  ))

test('a request in the clipboard is offered literally, on one line', () => {
  const clipboard = 'kind: Event\nverb: get'
  const [first] = listRequestChoices({ ...nothing, clipboard })
  assert.deepEqual(first?.choices, [
    { kind: 'clipboard', label: 'kind: Event verb: get', request: clipboard, description: 'clipboard' },
  ])
})

test('a repeated request moves to the front, and old ones are removed', () => {
  assert.deepEqual(addRequestToHistory(['a', 'b'], 'b'), ['b', 'a'])
  const many = Array.from({ length: 20 }, (_, n) => String(n)).reduce<string[]>(addRequestToHistory, [])
  assert.deepEqual([many.length, many[0]], [12, '19'])
})
