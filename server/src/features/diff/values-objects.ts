/** Lists the changed ConfigMaps and Secrets that a HelmRelease of another target has in its "valuesFrom". */

import type { NotCompared } from '../../api/diff.ts'
import { isManifestFileName } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Version } from '../../objects/changes.ts'
import { createObjectChanges, formatKindAndName, mapVersions, VERSIONS, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { wholeFile } from '../../workspace/files/source-file.ts'
import { listValuesSources } from '../../workspace/installed/helm-release.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { findChangedFiles } from './inputs/changed-files.ts'
import { actionOnObject, hintOfObject, toNotCompared } from './omissions/omission.ts'

export const listValuesReaders = memoizeByObject((snapshot: Snapshot): KubernetesObject[] =>
  [...snapshot.files.values()]
    .filter(file => isManifestFileName(file.path) && file.text().includes('valuesFrom'))
    .flatMap(file => wholeFile(file).objects())
    .filter(({ kind }) => kind === 'HelmRelease'),
)

function listChangedSettings(snapshots: Versions<Snapshot>, version: Version): KubernetesObject[] {
  const { charts } = snapshots[version].project()
  return findChangedFiles(snapshots, version)
    .filter(file => !charts.isOfChart(file.path) && file.text().length <= INPUT_LIMITS.changedFileLength)
    .filter(file => /^kind: (?:ConfigMap|Secret)\b/m.test(file.text()))
    .flatMap(file => wholeFile(file).objects())
}

/** If one target has both, the object is an input of the release, and is compared there. */
export function listChangedValuesObjects(
  snapshots: Versions<Snapshot>,
  targets: Versions<readonly Target[]>,
): NotCompared[] {
  const objects = mapVersions(version => listChangedSettings(snapshots, version))
  if (VERSIONS.every(version => objects[version].length === 0)) return []
  const changes = createObjectChanges(objects)
  const uses = listValuesReaders(snapshots.after).flatMap(release =>
    listValuesSources(release).map(title => ({ title, release })),
  )
  const usesByTitle = Map.groupBy(uses, ({ title }) => title)
  const findReader = (object: KubernetesObject, version: Version) =>
    usesByTitle
      .get(formatKindAndName(object))
      ?.find(
        ({ release }) =>
          !targets[version].some(({ files }) => [object, release].every(({ uri }) => files.has(resolvePath(uri)))),
      )?.release
  return VERSIONS.flatMap(version =>
    objects[version].flatMap(object => {
      const release = findReader(object, version)
      const action = actionOnObject({ version, object }, changes)
      if (!release || !changes.isChanged(version, object) || (version === 'before' && action === 'changes')) return []
      const omission = {
        target: snapshots.after.nameOf(resolvePath(object.uri)),
        change: { action, subject: formatKindAndName(object) },
        why: 'outside-files' as const,
        about: `whether ${formatKindAndName(release)} gets its values from it`,
        hints: [hintOfObject(object, version, snapshots)],
      }
      return toNotCompared(omission, snapshots)
    }),
  )
}
