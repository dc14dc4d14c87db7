/** Lets a diff follow a configured target whose chart, overlay or values file has moved. */

import type { TargetDefinition } from '../../api/target.ts'
import { folderPath, isInsideFolder } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { pathsOfTarget } from '../../workspace/targets/target.ts'

/**
 * Both versions of a diff use the same `definitions`, so that a change cannot hide itself. If this version lacks a path of
 * one, that target takes its paths from `ownDefinitions`, which are those in this version's configuration.
 */
export function followMovedTargets(
  snapshot: Snapshot,
  definitions: readonly TargetDefinition[] | undefined,
  ownDefinitions: readonly TargetDefinition[],
): Snapshot {
  const exists = (uri: string) => snapshot.files.values().some(({ path }) => isInsideFolder(path, folderPath(uri)))
  const followed = definitions?.map(definition => {
    const ownDefinition = ownDefinitions.find(({ name }) => name === definition.name)
    const hasMoved =
      ownDefinition && !pathsOfTarget(definition).every(exists) && pathsOfTarget(ownDefinition).every(exists)
    return hasMoved
      ? { ...definition, kustomize: ownDefinition.kustomize, helm: ownDefinition.helm, values: ownDefinition.values }
      : definition
  })
  const isUnchanged = followed?.every((definition, i) => definition === definitions?.[i]) ?? true
  return isUnchanged ? snapshot : snapshot.withDefinitions(followed, snapshot.settings.only)
}
