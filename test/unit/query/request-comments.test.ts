/** Tests the hints, definitions and refactorings of a request comment in the first line of a file. */
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { runSync } from '../../../server/src/base/task.ts'
import { findAnsweringPlaces } from '../../../server/src/features/query/comments/definition.ts'
import { answerComments } from '../../../server/src/features/query/comments/hints.ts'
import { toExpectation } from '../../../server/src/features/query/comments/to-expectation.ts'
import { check } from '../../../server/src/index.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { denyAll, service, workload } from '../../support/allow-manifests.ts'
import { clusterBinding, ingressPolicy, podClusterRole, toSources } from '../../support/small-projects.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'

const URI = 'policy.yaml'
const ROLE = podClusterRole('reader', 'list')
const LIST = 'list pods -n shop --as shop/web'

function openFile(comment: string, object = ROLE) {
  const text = object.replace('---', comment)
  const others = clusterBinding('reader') + workload('shop/web') + workload('shop/db')
  const [document] = parseStream(text).documents
  assert.ok(document)
  const sources = toSources({ [URI]: text, 'others.yaml': others })
  const options = { snapshot: snapshotOfTexts(sources) }
  return {
    listHints: (maxComments = 10, isVisible = true) =>
      runSync(answerComments(URI, document, options, () => isVisible, maxComments)).map(({ label }) => label),
    listDefinitions: (line = 0) => findAnsweringPlaces(URI, document, line, options).map(({ at }) => at.path.join('.')),
    listRefactorings: (line = 0) =>
      toExpectation(URI, document, { line, character: 0 }, options).map(({ title }) => title),
    listProblems: () =>
      check(sources)
        .filter(({ rule }) => rule.startsWith('expect/'))
        .map(({ message }) => message),
  }
}

describe('a hint', () => {
  test('is not shown in a file without a policy', () =>
    assert.deepEqual(openFile(`# explain: ${LIST}`, service('shop/web', 'web')).listHints(), []))
  test('is not shown for an empty request', () => assert.deepEqual(openFile('# explain:').listHints(), []))
  test('is not shown without the keyword', () => assert.deepEqual(openFile(`# ${LIST} => allowed`).listHints(), []))
  test('is not shown outside of the visible lines', () =>
    assert.deepEqual(openFile(`# explain: ${LIST}`).listHints(10, false), []))
  test('says that the limit is reached', () =>
    assert.match(openFile(`# explain: ${LIST}`).listHints(0).join(), /not answered/))

  test.each([
    [`# expect: ${LIST} => allowed`, /^✓$/],
    [`# expect: ${LIST} => denied`, /^→ allowed/i],
    ['# explain: shop/web -> shop/db 80', /nothing in this file applies/],
    ['# explain: list pods --colour', /--colour/],
  ])('for "%s" matches %s', (comment, label) => assert.match(openFile(comment).listHints().join(), label))
})

describe('the definition', () => {
  const connection = '# explain: shop/web -> shop/db 8080'
  test.each([
    ["the role's rule", `# explain: ${LIST}`, ROLE, ['rules.0']],
    ['the ingress rule', connection, ingressPolicy('shop/db', 'db', '{}'), ['spec.ingress.0']],
    ['the egress rule', connection, `${denyAll('shop/open', 'Egress')}  egress: [{}]`, ['spec.egress.0']],
    ['the denying policy', connection, denyAll('shop/deny'), ['spec.podSelector']],
    ['missing for an invalid request', '# explain: list pods --colour', ROLE, []],
  ])('is %s', (_, comment, object, paths) => assert.deepEqual(openFile(comment, object).listDefinitions(), paths))

  test('is missing in another line', () => assert.deepEqual(openFile(`# explain: ${LIST}`).listDefinitions(1), []))
})

describe('"Expect this answer"', () => {
  test('is only offered in the line of an "explain" comment', () => {
    const { listRefactorings } = openFile(`# explain: ${LIST}\n# expect: ${LIST} => allowed`)
    assert.deepEqual(
      [0, 1, 2].map(line => listRefactorings(line)),
      [['Expect this answer: allowed'], [], []],
    )
  })

  test('is not offered for a request with a typo', () =>
    assert.deepEqual(openFile('# explain: list pods -n shop --as shop/wbe').listRefactorings(), []))
})

test('an empty expectation is a problem, and an "explain" comment next to it is not', () => {
  assert.deepEqual(openFile(`# expect:\n# explain: ${LIST}`).listProblems(), [
    'Add a request and its answer: "# expect: REQUEST => ANSWER".',
  ])
})
