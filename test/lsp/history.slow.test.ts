/** Whatever happened before, a running server shows and answers what a fresh one would. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { test, vi } from 'vitest'
import { runsOf } from '../support/amount.ts'
import { folderWith } from '../support/cli/in-process.ts'
import { randomFrom } from '../support/random.ts'
import { useStoppedClock } from './editor.ts'
import { type Editor, LONGEST_REST_MS, type Platform, ROLE_FILE, startEditor } from './history/editor.ts'
import { binding, role } from './history/manifests.ts'
import {
  ACTIONS,
  type History,
  listCountingTabs,
  reportChanges,
  runStep,
  SECRET_FILE,
  type Step,
  WATCHERS,
} from './history/steps.ts'

useStoppedClock()

type RandomStep = Omit<Step, 'random'> & { seed: number }

/** In a browser, only events count, so none may be lost. */
function arbitrarySteps(platform: Platform): fc.Arbitrary<RandomStep[]> {
  const watchers = (Object.keys(WATCHERS) as Step['watcher'][]).filter(name => platform === 'node' || name !== 'lost')
  const step = fc.record({
    action: fc.constantFrom(...(Object.keys(ACTIONS) as Step['action'][])),
    watcher: fc.constantFrom(...watchers),
    seed: fc.noShrink(fc.nat()),
  })
  return fc.array(fc.noBias(step), { maxLength: 60, size: 'max' })
}

async function startHistory(platform: Platform): Promise<History> {
  const top = folderWith({
    'repo/.git/HEAD': '',
    [ROLE_FILE]: role('reader', 'secrets, podz'),
    'repo/node_modules/package/binding.yaml': binding('package'),
    'second/binding.yaml': binding('second'),
    'outside/binding.yaml': binding('outside'),
    [SECRET_FILE]: binding('secret'),
  })
  const editor = await startEditor(top, ['repo'], platform)
  let count = 0
  const createName = () => `n${++count}`
  return { top, platform, editor, tabs: new Map(), latePaths: [], hasLostEvent: false, createName }
}

async function askEverything(editor: Editor, paths: readonly string[]) {
  const users = await editor.listUsers()
  const explain = (request: string) => editor.ask('whichrule/explain', { request })
  return {
    users,
    explanations: await Promise.all(users.map(({ name }) => explain(`get secrets -n shop --as ${name}`))),
    holders: await editor.ask('whichrule/holders', { request: 'who can get secrets' }),
    diff: await editor.ask('whichrule/diff'),
    problems: await Promise.all([ROLE_FILE, ...paths].map(editor.pullProblems)),
    tests: await editor.client.connection.sendRequest('whichrule/checkExpectations', {}),
  }
}

/** Waits until an editor shows what `readExpected` returns. */
const expectScreen = (editor: Editor, readExpected: () => object) =>
  vi.waitFor(
    () => {
      vi.advanceTimersByTime(LONGEST_REST_MS)
      assert.deepEqual(editor.readScreen(), readExpected())
    },
    { timeout: 30_000, interval: 20 },
  )

async function compareWithFreshEditor(history: History, platform: Platform): Promise<void> {
  const { top, editor, latePaths } = history
  if (latePaths.length > 0) reportChanges(history, latePaths.splice(0))
  const freshEditor = await startEditor(top, [...editor.folders], platform)
  const tabs = listCountingTabs(history)
  for (const [path, { text }] of tabs) freshEditor.open(path, text)
  const paths = tabs.map(([path]) => path)
  const expected = await askEverything(freshEditor, paths)
  const readExpectedScreen = () => ({
    ...freshEditor.readScreen(),
    answer: expected.users,
    problems: expected.problems[0],
    tests: expected.tests,
  })
  vi.advanceTimersByTime(1_000)
  if (!history.hasLostEvent) await expectScreen(editor, readExpectedScreen)
  assert.deepEqual(await askEverything(editor, paths), expected)
  await expectScreen(editor, readExpectedScreen)
}

/** Histories that once failed. */
const FOUND: RandomStep[][] = [
  // The open file is outside of the listed folders, and only its folder is reported as deleted.
  [
    { action: 'move a folder', watcher: 'complete', seed: 665035639 },
    { action: 'open a file', watcher: 'complete', seed: 595208727 },
    { action: 'delete a folder', watcher: 'only the top folder', seed: 1570417195 },
  ],
  // The first check gets its settings before the configuration is listed, and runs after all files were read.
  [
    { action: 'write a configuration', watcher: 'twice', seed: 302572125 },
    { action: 'write a binding', watcher: 'complete', seed: 2027451586 },
    { action: 'write a binding', watcher: 'twice', seed: 1781708708 },
    { action: 'write a binding', watcher: 'complete', seed: 2006251255 },
    { action: 'delete a file', watcher: 'complete', seed: 372591664 },
    { action: 'write a binding', watcher: 'complete', seed: 200573550 },
    { action: 'write a binding', watcher: 'complete', seed: 2101170889 },
  ],
  // An open configuration above the workspace is reloaded, and deleted at once.
  [
    { action: 'write a configuration', watcher: 'complete', seed: 325523454 },
    { action: 'open a file', watcher: 'complete', seed: 1276562251 },
    { action: 'write a configuration', watcher: 'late', seed: 1864715631 },
    { action: 'delete an open file', watcher: 'only the top folder', seed: 370731565 },
  ],
]

test.each(['node', 'browser'] as const)('a random history ends like a fresh start: %s', async platform => {
  const property = fc.property(arbitrarySteps(platform), async steps => {
    const history = await startHistory(platform)
    for (const step of steps) await runStep(history, { ...step, random: randomFrom(step.seed) })
    await compareWithFreshEditor(history, platform)
    assert.ok(!history.editor.readUris.some(uri => uri.endsWith(SECRET_FILE)))
  })
  await fc.assert(property, { numRuns: runsOf(200), examples: FOUND.map(steps => [steps]) })
})
