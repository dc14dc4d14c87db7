import assert from 'node:assert/strict'
import { afterEach, beforeEach, describe, it, vi } from 'vitest'
import { PROGRESS_DELAY_MS } from '../../../server/src/base/progress.ts'
import { checkGroupFiles } from '../../../server/src/cli/check/check-group.ts'
import { openFileGroup } from '../../../server/src/cli/input/group.ts'
import { createProgressLine } from '../../../server/src/cli/terminal/progress-line.ts'
import { checkSnapshot } from '../../../server/src/features/check/diagnostics.ts'
import { decodeText } from '../../../server/src/node/files/decode.ts'
import { folderWith, runIn } from '../../support/cli/in-process.ts'

const ERASE = '\r\u001b[K'

function openLine({ isTTY = true, columns = 80, env = {} } = {}) {
  const written: string[] = []
  const start = performance.now()
  const uptime = () => (performance.now() - start) / 1000
  return { written, line: createProgressLine({ isTTY, columns, write: text => written.push(text) }, env, uptime) }
}

describe('The progress line', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
  afterEach(() => void vi.useRealTimers())

  it('appears after the delay, and is not redrawn for each file', () => {
    const { line, written } = openLine()
    line.show('Reading', '1 of 9')
    vi.advanceTimersByTime(PROGRESS_DELAY_MS)
    line.show('Reading', '2 of 9')
    line.show('Reading', '3 of 9')
    vi.advanceTimersByTime(PROGRESS_DELAY_MS)
    line.show('Reading', '4 of 9')
    line.show('')
    assert.deepEqual(written, [`${ERASE}Reading: 2 of 9 (0 s)`, `${ERASE}Reading: 4 of 9 (1 s)`, ERASE])
  })

  it('is erased for other output, and then waits again', () => {
    const { line, written } = openLine()
    vi.advanceTimersByTime(PROGRESS_DELAY_MS)
    line.show('Explaining')
    line.makeRoom()
    line.show('Explaining')
    assert.deepEqual(written, [`${ERASE}Explaining (0 s)`, ERASE])
  })

  it('is one plain line for each phase in a pipe, after ten seconds', () => {
    const { line, written } = openLine({ isTTY: false })
    line.show('Reading', '1 of 9')
    vi.advanceTimersByTime(10_000)
    for (const phase of ['Building', 'Building', '', 'Checking', 'Building']) line.show(phase, '1 of 9')
    assert.deepEqual(written, ['whichrule: Building...\n', 'whichrule: Checking...\n'])
  })

  it.each([
    ['is not written to a pipe', { isTTY: false }, []],
    ['is not written to a terminal that cannot erase it', { env: { TERM: 'dumb' } }, []],
    ['does not wrap', { columns: 5 }, [`${ERASE}Read`]],
  ])('%s', (_, screen, expected) => {
    const { line, written } = openLine(screen)
    vi.advanceTimersByTime(PROGRESS_DELAY_MS)
    line.show('Reading')
    assert.deepEqual(written, expected)
  })
})

const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, namespace: shop }\n`
const POLICY =
  'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: a, namespace: shop }\nspec: { podSelector: {} }\n'
const FILES = { 'web.yaml': pod('web'), 'db.yaml': pod('db'), 'policy.yaml': POLICY }

it.each([
  [['check'], 'Checking files: 3 of 3'],
  [['explain', 'shop/web -> shop/db 80'], 'Explaining the request'],
  [['allow', 'shop/web -> shop/db 80'], 'Looking for an edit'],
  [['diff', '--baseline'], 'Comparing the versions'],
  [['reach'], 'Listing connections'],
  [['permissions', '--as', 'alice'], 'Listing permissions'],
  [['permissions', 'get pods'], 'Listing permissions'],
  [['targets'], 'Building targets'],
  [['served'], 'Checking files: 3 of 3'],
])('%s says what it is doing, and erases that at the end', async (args, title) => {
  const shown: string[] = []
  const baseline = args[0] === 'diff' ? [folderWith({ ...FILES, 'policy.yaml': '' })] : []
  await runIn(folderWith(FILES), [...args, ...baseline], { progress: (...parts) => shown.push(parts.join(': ')) })
  for (const expected of ['Reading files: 3 of 3', title]) assert.ok(shown.includes(expected), expected)
  assert.equal(shown.at(-1), '')
})

it('A question names the phases of the engine, with their counts', async () => {
  const chart = (name: string) => ({
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n`,
    [`${name}/templates/pod.yaml`]: pod(name),
  })
  const overlay = { 'live/kustomization.yaml': 'resources: [policy.yaml]\n', 'live/policy.yaml': POLICY }
  const shown: string[] = []
  await runIn(folderWith({ ...chart('web'), ...chart('db'), ...overlay }), ['explain', 'shop/web -> shop/db 80'], {
    progress: (...parts) => shown.push(parts.join(': ')),
  })
  for (const expected of ['Building targets: 1 of 1', 'Rendering charts: 2 of 2'])
    assert.ok(shown.includes(expected), expected)
  assert.deepEqual(shown.slice(-2), ['Explaining the request', ''])
})

it('A problem of the options is reported once, however many batches are checked', () => {
  const files = Object.entries(FILES).map(([uri, text]) => ({ uri, ...decodeText(Buffer.from(text)), path: undefined }))
  const group = { config: undefined, files, around: [], unchecked: new Set<never>(), definitions: undefined }
  const opened = openFileGroup(group, {})
  const options = { ...opened.options, rules: { 'no/such-rule': 'off' as const } }
  const problems = checkGroupFiles({ ...opened, options }, { progress() {} })
  assert.deepEqual(problems, checkSnapshot(opened.snapshot, options))
  assert.equal(problems.filter(({ kind }) => kind === 'config').length, 1)
})
