/** Handles the configured targets that name a path which does not exist. */

import type { Diff } from '../../api/diff.ts'
import type { TargetDefinition } from '../../api/target.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import type { Versions } from '../../objects/changes.ts'
import { folderPath, isInsideFolder, resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'
import { findPathInOtherVersion } from './inputs/moved-charts.ts'
import type { Omission } from './omissions/omission.ts'
import { toNotCompared } from './omissions/omission.ts'

/** Lists the paths of a target that a version lacks. */
function listMissingPaths({ helm, kustomize, values = [] }: TargetDefinition, { project }: Snapshot): string[] {
  const { charts, has, kustomizationAt, entryFiles } = project()
  const canBeBuilt = (folder: string) =>
    kustomizationAt(folder) || entryFiles().some(path => isInsideFolder(path, folder))
  return [
    ...(helm === undefined || charts.at(folderPath(helm)) ? [] : [folderPath(helm)]),
    ...(kustomize === undefined || canBeBuilt(folderPath(kustomize)) ? [] : [folderPath(kustomize)]),
    ...values.map(uri => resolvePath(uri)).filter(path => !has(path)),
  ]
}

/**
 * A path that the change removes breaks its target. A values file that both versions lack may be created later, so it is only
 * listed if the target's chart changes. `definitions` are those of the current configuration.
 */
export function describeStaleTargets(
  snapshots: Versions<Snapshot>,
  definitions: readonly TargetDefinition[],
): Partial<Diff> {
  const { nameOf, project } = snapshots.after
  const notCompared = definitions.flatMap(definition => {
    const { name = '', helm } = definition
    const missing = listMissingPaths(definition, snapshots.after)
    if (missing.length === 0) return []
    const missingBefore = listMissingPaths(definition, snapshots.before)
    const removed = missing.find(path => !missingBefore.includes(path))
    const describe = (path: string, omission: Pick<Omission, 'change'> & Partial<Omission>) =>
      toNotCompared({ target: name, why: 'missing', about: `the path ${nameOf(path)}`, ...omission }, snapshots)
    if (removed !== undefined) {
      const paths = [
        new Set(
          snapshots.before.project().files.flatMap(({ path }) => (`${path}/`.startsWith(`${removed}/`) ? path : [])),
        ),
      ]
      const change = { action: 'removes', subject: `a path of target ${name}` } as const
      return describe(removed, { change, message: `update it in ${CONFIG_FILE}`, paths, isError: true })
    }
    const chart = helm === undefined ? undefined : project().charts.at(folderPath(helm))
    const hasChanged = chart?.files.some(({ path }) => !isFileUnchanged(path, snapshots))
    const change = { action: 'changes', subject: `the chart of target ${name}` } as const
    const paths = [new Set(chart?.files.map(({ path }) => path))]
    return hasChanged ? missing.map(path => describe(path, { change, paths })) : []
  })
  return { notCompared }
}

/** Gives each target the new folder of its chart, if that has moved. It would otherwise seem to be replaced by an unknown chart. */
export function followMovedCharts(snapshots: Versions<Snapshot>): Snapshot {
  const { before, after } = snapshots
  const move = (uri: string) => findPathInOtherVersion(folderPath(uri), 'before', snapshots)
  const moved = (before.settings.targets ?? []).flatMap(definition => {
    const current = after.settings.targets?.find(({ name }) => name === definition.name) ?? definition
    if (current.helm === undefined || listMissingPaths(current, after).length === 0) return []
    const followed = { ...current, helm: move(current.helm), values: current.values?.map(move) }
    return listMissingPaths(followed, after).length === 0 ? followed : []
  })
  if (moved.length === 0) return after
  const others = (after.settings.targets ?? []).filter(({ name }) => !moved.some(target => target.name === name))
  return after.withDefinitions([...others, ...moved], after.settings.only)
}
