/** Compares the files with the baseline that the client has sent. */
import type { CancellationToken } from 'vscode-languageserver'
import type { Diff } from '../../api/diff.ts'
import { createReuse } from '../../base/reuse.ts'
import { mapTask, onceTask, type Task } from '../../base/task.ts'
import { diffSnapshots } from '../../features/diff/diff.ts'
import { mapVersions } from '../../objects/changes.ts'
import type { Locate } from '../../objects/object.ts'
import { buildDiffBlocks, formatDiffTotals, listDiffNotes } from '../../output/diff/plan.ts'
import { type Snapshot, withAllFiles } from '../../workspace/snapshot.ts'
import { isSameFile } from '../../workspace/source-file.ts'
import { isWalkthroughUri } from '../files/shared-uris.ts'
import { relocateObject } from '../located-object.ts'
import type { DiffResult } from '../protocol.ts'
import { requestCancelledError } from '../requests.ts'
import { deploymentOptionForChoice } from '../selection.ts'
import type { Session } from '../session.ts'
import { runCancellable } from '../turn.ts'

/** Answers whichrule/diff for the whole workspace. */
export const handleDiff = (session: Session, token: CancellationToken): Promise<DiffResult | null> =>
  diffFiles(session, uri => !isWalkthroughUri(uri), token)

/** Answers whichrule/walkthroughDiff. */
export const diffWalkthrough = (session: Session, token: CancellationToken): Promise<DiffResult | null> =>
  diffFiles(session, isWalkthroughUri, token)

async function diffFiles(
  session: Session,
  isCompared: (uri: string) => boolean,
  token: CancellationToken,
): Promise<DiffResult | null> {
  const { workspace, baselines } = session
  await workspace.whenRead('')
  const contents = baselines.contents()
  if (!contents) return null
  const versions = workspace.versionsOf(contents).filter(({ uri }) => isCompared(uri))
  const groups = new Set(versions.map(({ group }) => group))
  const tasks = await Promise.all(Array.from(groups, group => diffOfFileGroup(session, group)))
  const diffs = await runCancellable(
    mapTask(tasks, task => task()),
    () => token.isCancellationRequested,
  )
  if (!diffs) throw requestCancelledError()
  const mergeLists = <List extends keyof Diff>(list: List) =>
    diffs.flatMap<Diff[List][number]>(groupDiff => groupDiff[list])
  const diff: Diff = {
    ...{ permissions: mergeLists('permissions'), connections: mergeLists('connections'), audit: mergeLists('audit') },
    ...{
      drivers: mergeLists('drivers'),
      notCompared: mergeLists('notCompared'),
      assumptions: mergeLists('assumptions'),
      notes: mergeLists('notes'),
    },
  }
  return { totals: formatDiffTotals(diff), blocks: buildDiffBlocks(diff), notes: listDiffNotes(diff) }
}

const createCache = () => ({ reuse: createReuse(), befores: new Map<string, Snapshot>() })

/** The diff of a group of related files. The page and all lenses share it until something changes. */
export async function diffOfFileGroup(session: Session, group: string): Promise<() => Task<Diff>> {
  const { workspace, baselines, selections, scopes, converter } = session
  const { options } = await scopes.of(group)
  const after = await workspace.whenRead(group)
  const { choice } = selections.of(group) ?? {}
  return session.memo(createCache).reuse(group, [after, baselines.contents(), options, choice], () =>
    onceTask(function* () {
      const snapshots = { before: beforeOf(session, group, after), after }
      const deployment = choice && choice.context === undefined ? deploymentOptionForChoice(choice, after) : undefined
      const locate = mapVersions<Locate>(version => object => relocateObject(object, snapshots[version], converter))
      const diff = yield* diffSnapshots(snapshots, { ...options, deployment, locate })
      return deployment === undefined ? diff : { ...diff, notes: [ONLY_SELECTED, ...diff.notes] }
    }),
  )
}

const ONLY_SELECTED = 'Only the selected deployment is compared.'

/** It is kept while someone types. Otherwise, the problems in a file of 100 policies take five times as long after a key. */
function beforeOf({ workspace, baselines, memo }: Session, group: string, after: Snapshot): Snapshot {
  const files = new Map(after.files)
  for (const version of workspace
    .versionsOf(baselines.contents() ?? new Map())
    .filter(version => version.group === group)) {
    if (version.file) files.set(version.uri, version.file)
    else files.delete(version.uri)
  }
  const { befores } = memo(createCache)
  const [kept, baselineFiles] = [befores.get(group), [...files.values()]]
  const isCurrent =
    kept?.settings === after.settings &&
    kept.files.size === files.size &&
    baselineFiles.every(file => isSameFile(file, kept.files.get(file.uri)))
  const before = isCurrent ? kept : withAllFiles(after, baselineFiles)
  befores.set(group, before)
  return before
}
