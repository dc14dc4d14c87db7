/** Runs `diff` and `explain` on a cell. Any entry of the diff passes, so this finds missed changes, but no wrong entries. */

import assert from 'node:assert/strict'
import { cpSync, mkdirSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import type { Diff, Explanation } from '../../server/src/index.ts'
import { archiveOf } from '../support/chart-archive.ts'
import { folderWith, runIn } from '../support/cli/in-process.ts'
import { CLI } from '../support/cli/shell.ts'
import { type Cell, createRepository } from './cells.ts'
import { inFolder, removeMissingFiles } from './files.ts'
import { APP, REPOSITORY_URL } from './model.ts'

/** The folder only has the ConfigMap of a release that is elsewhere, so nothing in it shows that the change matters. */
const CELLS_READ_FROM_OUTSIDE = /^release-remote-apart\/on-in-(generated-)?config-map\/(folder|inside)$/

/** A command line in a folder with the two versions, `before` and `after`. */
interface Command {
  cellId: string
  root: string
  /** The working folder, relative to `root`. */
  cwd: string
  args: string[]
}

export async function checkCell(cell: Cell): Promise<void> {
  const { id, call, change } = cell
  const place = { cellId: id, root: writeVersions(cell), cwd: join('after', call.cwd) }
  const baseline = relative(place.cwd, join('before', call.cwd, ...call.paths))
  await checkDiff(cell, { ...place, args: ['diff', '--baseline', baseline, ...call.paths] })
  // A query only reads the configured targets, so it says nothing about the app if only others are configured.
  if (change.request && !call.otherTargets)
    await checkAnswer({ ...place, args: ['explain', change.request, ...call.paths] })
}

function writeVersions({ before, after, call }: Cell): string {
  const texts = removeMissingFiles({
    ...inFolder('before', createRepository(before, call)),
    ...inFolder('after', createRepository(after, call)),
    'after/.git/config': `[remote "origin"]\n\turl = ${REPOSITORY_URL}\n`,
  })
  const pack = (path: string, text: string) => (path.endsWith('.tgz') ? archiveOf(JSON.parse(text)) : text)
  const root = folderWith(Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, pack(path, text)])))
  // The baseline has to exist, even if the change creates the app's first file.
  mkdirSync(join(root, 'before', APP), { recursive: true })
  return root
}

async function checkDiff({ id, change, call }: Cell, command: Command): Promise<void> {
  const diff = await runForJson<Diff>(command)
  const isEmpty = [diff.permissions, diff.connections, diff.audit, diff.drivers, diff.notCompared].every(
    list => list.length === 0,
  )
  if (change.isHarmless) return isEmpty ? undefined : fail(command, 'diff reports a harmless change.')
  if (!isEmpty || (call.isFolder && diff.unusedFiles.length)) return
  if (!CELLS_READ_FROM_OUTSIDE.test(id)) return fail(command, 'diff misses the change.')
  const { stdout } = await run(command)
  if (!/Files outside of .* were not searched/.test(stdout))
    await fail(command, 'diff does not say that it only searched the folder.')
}

async function checkAnswer(command: Command): Promise<void> {
  const { explanations } = await runForJson<{ explanations: Explanation[] }>(command)
  if (explanations.some(isUnqualifiedDenial))
    await fail(command, 'explain denies the granted request, and states no doubt.')
}

function isUnqualifiedDenial(explanation: Explanation): boolean {
  if (explanation.kind === 'audit-policy' || explanation.word !== 'Denied') return false
  const { outcome, table = [], assumptions, notes, omissions = [] } = explanation
  const isDeniedInAllRows = table.every(({ verdict }) => /^denied/i.test(verdict))
  return isDeniedInAllRows && [outcome.dependsOn, assumptions, notes, omissions].every(list => list.length === 0)
}

const run = ({ root, cwd, args }: Command, ...options: string[]) => runIn(join(root, cwd), [...args, ...options])

async function runForJson<Output>(command: Command): Promise<Output> {
  const { status, stdout } = await run(command, '--format', 'json')
  if (status === 2) await fail(command, 'The command exits with status 2.')
  return JSON.parse(stdout)
}

/** Keeps a copy of the files, and fails with a command that repeats the call there, and with its text output. */
async function fail(command: Command, reason: string): Promise<never> {
  const copy = mkdtempSync(join(tmpdir(), 'whichrule-failed-cell-'))
  cpSync(command.root, copy, { recursive: true })
  const { stdout, stderr } = await run(command)
  const args = command.args.map(arg => (arg.includes(' ') ? `'${arg}'` : arg))
  assert.fail(
    [
      `${command.cellId}: ${reason}`,
      `To see the change: diff -ruN -x .git ${join(copy, 'before')} ${join(copy, 'after')}`,
      `To repeat the call: cd ${join(copy, command.cwd)} && node ${CLI} ${args.join(' ')}`,
      '',
      stdout + stderr,
    ].join('\n'),
  )
}
