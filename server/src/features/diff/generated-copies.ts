/**
 * Recognizes that a generated bundle, such as dist/install.yaml, only gains permissions that its source already
 * granted. Regenerating the bundle then does not fail `diff --fail-on danger`.
 */

import type { Diff, PermissionChange } from '../../api/diff.ts'
import type { Task } from '../../base/task.ts'
import type { Versions } from '../../objects/changes.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, type Target } from '../../workspace/targets/target.ts'
import { findMostSimilar } from './cluster-pairs.ts'
import { compare } from './compare.ts'
import type { Comparison } from './comparison.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Marks a danger of plain files as uncertain if the baseline's most similar kustomization already granted it to that
 * subject. Built targets are never excused: what dev has is still new in prod.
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
    const original = permissions.some(isDangerOfFolder) && (yield* findSimilarKustomization(folder, snapshots.before))
    if (!original) continue
    const allDangers = listGainedDangers(yield* compare(snapshots, { before: [], after: [folder] }, settings))
    const ownDangers = listGainedDangers(yield* compare(snapshots, { before: [original], after: [folder] }, settings))
    const isCopied = (entry: PermissionChange) =>
      isDangerOfFolder(entry) && allDangers.has(serializeDanger(entry)) && !ownDangers.has(serializeDanger(entry))
    const reason = `whether these files are a copy of ${nameOf(original.path)}, which already has it`
    permissions = permissions.map(entry =>
      isCopied(entry) ? { ...entry, isDangerUnknown: true, dependsOn: [reason, ...(entry.dependsOn ?? [])] } : entry,
    )
  }
  return { ...diff, permissions }
}

function* findSimilarKustomization(folder: Target, snapshot: Snapshot): Task<Target | undefined> {
  const { built } = yield* snapshot.targets()
  const kustomizations = built.filter(target => target.source === 'kustomization' && isEnabled(target))
  const candidates = kustomizations.map(target => [target])
  return findMostSimilar([folder], candidates)[0]
}

const serializeDanger = ({ subject, namespace, danger }: PermissionChange): string =>
  JSON.stringify([subject, namespace, danger])

const listGainedDangers = ({ permissions }: Diff): Set<string> =>
  new Set(permissions.filter(({ danger }) => danger).map(serializeDanger))
