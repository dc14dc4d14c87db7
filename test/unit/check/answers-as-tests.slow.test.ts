/** Every definite answer can be a test: Add as Test writes a line that is met, and every other answer fails. */

import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../../scripts/paths.ts'
import { runSync } from '../../../server/src/base/task.ts'
import { ANSWER_WORDS, listConfiguredExpectations } from '../../../server/src/config/expectations.ts'
import { checkConfiguredExpectations } from '../../../server/src/features/check/diagnostics.ts'
import { listRequestExamples } from '../../../server/src/features/editor/request-examples.ts'
import { toExpectedWord } from '../../../server/src/features/query/comments/answer-words.ts'
import { proposeExpectation } from '../../../server/src/features/query/comments/to-expectation.ts'
import { explainInput } from '../../../server/src/features/query/explain.ts'
import { fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot, type Snapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { openTarget } from '../../../server/src/workspace/target-selection/open-target.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'

const listFiles = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map(name => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter(path => /\.(?:yaml|tpl)$/.test(path) && !path.endsWith('/.whichrule.yaml'))

const BUILT_EXAMPLES = ['examples/charts', 'examples/operator', 'examples/repository']

/** Each plain file is a project of its own. */
const PROJECTS = [
  ...BUILT_EXAMPLES.map(listFiles),
  ...[...listFiles('examples'), ...listFiles('test/fixtures')]
    .filter(path => !BUILT_EXAMPLES.some(folder => path.startsWith(folder)))
    .map(path => [path]),
]

function listRulesOfProblems(line: string, snapshot: Snapshot): string[] {
  const [document] = parseStream(`expect:\n  - ${JSON.stringify(line)}\n`).documents
  assert.ok(document)
  const expectations = listConfiguredExpectations(document.document)
  const problems = runSync(checkConfiguredExpectations('.whichrule.yaml', document, expectations, { snapshot }))
  return problems.map(({ rule }) => rule)
}

function listSampleRequests(snapshot: Snapshot): string[] {
  const requests = [...snapshot.files.keys()].flatMap(openFile => {
    const deployed = runSync(openTarget(snapshot, { openFile }))
    const policies = deployed.cluster().policies.filter(({ object }) => object.uri === openFile)
    return policies.flatMap(policy => listRequestExamples([policy], { snapshot, deployed }))
  })
  return [...new Set(requests)]
}

/** Returns the word of the test, or undefined if the answer is not definite. */
function addAsTest(request: string, snapshot: Snapshot, faults: string[]): string | undefined {
  const [shown, ...others] = explainInput(request, snapshot, {})
  // An expectation is about all audit policies of a project, so there is none if they disagree.
  const hasOtherVerdict = others.some(({ kind, verdict }) => kind === shown?.kind && verdict !== shown.verdict)
  if (!shown || toExpectedWord(shown) === 'depends' || shown.word === 'Does not load' || hasOtherVerdict)
    return undefined
  const proposal = runSync(proposeExpectation(request, shown, snapshot, {}))
  const line = proposal && 'expectation' in proposal ? proposal.expectation : undefined
  if (line === undefined || line.includes('→') || listRulesOfProblems(line, snapshot).length > 0) {
    faults.push(`${[...snapshot.files.keys()][0]}: ${request}: ${line ?? shown.verdict}`)
    return undefined
  }
  const [writtenRequest, word] = line.split(' => ')
  for (const otherWord of ANSWER_WORDS[shown.kind].filter(candidate => candidate !== word))
    if (listRulesOfProblems(`${writtenRequest} => ${otherWord}`, snapshot).length === 0)
      faults.push(`${line}: ${otherWord}`)
  return `${shown.kind} ${word}`
}

test('the answers to the sample requests of all examples and fixtures can be added as tests', () => {
  const faults: string[] = []
  const words = PROJECTS.flatMap(paths => {
    const files = paths.map(uri => fileOfText({ uri, text: readFileSync(join(root, uri), 'utf8') }))
    const snapshot = createSnapshot(files, { input: 'folders' })
    return listSampleRequests(snapshot).flatMap(request => addAsTest(request, snapshot, faults) ?? [])
  })
  assert.deepEqual(faults, [])
  const definiteWords = Object.entries(ANSWER_WORDS).flatMap(([kind, ofKind]) =>
    ofKind.flatMap(word => (word === 'depends' ? [] : `${kind} ${word}`)),
  )
  assert.deepEqual(new Set(words), new Set(definiteWords))
})
