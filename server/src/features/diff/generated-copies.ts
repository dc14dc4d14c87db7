/**
 * Recognizes that a copy, such as dist/install.yaml or deploy/v0.2.0/, only gains permissions that its original already
 * granted. Making the copy then does not fail `diff --fail-on danger`.
 */

import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { Task } from '../../base/task.ts'
import { isOlderVersion, parseVersionedPath, type VersionedPath } from '../../base/versioned-path.ts'
import type { Versions } from '../../objects/changes.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, isPlain, type Target } from '../../workspace/targets/target.ts'
import { findMostSimilar } from './cluster-pairs.ts'
import { compare } from './compare.ts'
import type { Comparison } from './inputs/comparison.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Marks a danger of plain files as uncertain if their previous numbered copy, or the baseline's most similar kustomization,
 * already granted it to that subject. Built targets are never excused: what dev has is still new in prod.
 */
export function* markCopiedDangers(
  diff: Diff,
  { after }: Comparison,
  snapshots: Versions<Snapshot>,
  settings: DiffSettings,
): Task<Diff> {
  const { nameOf } = snapshots.after
  let { permissions } = diff
  for (const folder of after.filter(({ source }) => source === 'files')) {
    const isDangerOfFolder = ({ danger, target }: PermissionChange) => danger && target === nameOf(folder.path)
    if (!permissions.some(isDangerOfFolder)) continue
    const allDangers = listGainedDangers(yield* compare(snapshots, { before: [], after: [folder] }, settings))
    for (const original of yield* findOriginals(folder, snapshots.before)) {
      const ownDangers = listGainedDangers(yield* compare(snapshots, { before: [original], after: [folder] }, settings))
      const isCopied = (entry: PermissionChange) =>
        isDangerOfFolder(entry) &&
        !entry.isDangerUnknown &&
        allDangers.has(serializeDanger(entry)) &&
        !ownDangers.has(serializeDanger(entry))
      const reason = `whether these files are a copy of ${nameOf(original.path)}, which already has it`
      permissions = permissions.map(entry =>
        isCopied(entry) ? { ...entry, isDangerUnknown: true, dependsOn: [reason, ...(entry.dependsOn ?? [])] } : entry,
      )
    }
  }
  return { ...diff, permissions }
}

function* findOriginals(folder: Target, baseline: Snapshot): Task<Target[]> {
  const enabled = (yield* baseline.targets()).built.filter(isEnabled)
  const kustomizations = enabled.filter(({ source }) => source === 'kustomization').map(target => [target])
  return [...findPreviousCopy(folder, enabled.filter(isPlain), baseline), ...findMostSimilar([folder], kustomizations)]
}

/** Finds the plain files with the same path as `folder`, and the highest version below its own. */
function findPreviousCopy(folder: Target, candidates: readonly Target[], { nameOf }: Snapshot): Target[] {
  const listPaths = ({ files }: Target) => [...files].flatMap(path => parseVersionedPath(nameOf(path)) ?? [])
  const ownPaths = listPaths(folder)
  const isOlderCopy = (path: VersionedPath) =>
    ownPaths.some(ownPath => ownPath.literals.join('\n') === path.literals.join('\n') && isOlderVersion(path, ownPath))
  return candidates
    .flatMap(target =>
      listPaths(target)
        .filter(isOlderCopy)
        .map(path => ({ target, path })),
    )
    .sort((a, b) => (isOlderVersion(a.path, b.path) ? 1 : -1))
    .slice(0, 1)
    .map(({ target }) => target)
}

const serializeDanger = ({ subject, namespace, danger }: PermissionChange): string =>
  JSON.stringify([subject, namespace, danger])

const listGainedDangers = ({ permissions }: Diff): Set<string> =>
  new Set(permissions.filter(({ danger }) => danger).map(serializeDanger))
