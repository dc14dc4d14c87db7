/** Collects the workloads that may run as an account of an installation, also those that it does not have now. */

import type { RareTask } from '../../analyzers/rbac/permissions/usage/hidden-uses.ts'
import { readScheduledResource } from '../../analyzers/rbac/permissions/usage/hidden-uses.ts'
import { isManifestFileName } from '../../base/file-names.ts'
import { readWorkloadAccount } from '../../cluster/account-use.ts'
import type { Workload } from '../../cluster/workload.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { wholeFile, withUri } from '../../workspace/files/source-file.ts'
import { isSamplePath } from '../../workspace/project/test-data.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { without } from '../../workspace/targets/group.ts'
import { listReleases } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'
import { isTestData } from '../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { listOutsideFiles } from './outside-files.ts'

const TASK = /^kind: *["']?(?:Cron)?Job\b|\/hook\b/m

const listWorkloads = (objects: readonly KubernetesObject[]): Workload[] =>
  objects.flatMap(object => getClusterPart(object).workloads)

const readWritten = (file: SourceFile): Workload[] =>
  TASK.test(file.text()) ? listWorkloads(wholeFile(file).objects()) : []

/** Elsewhere in the repository, an account that a template fills in is taken for another one. */
const hasKnownAccount = (workload: Workload): boolean => !hasPlaceholder(readWorkloadAccount(workload).account)

const listOutsideWorkloads = (snapshot: Snapshot): Workload[] =>
  snapshot
    .memo(listOutsideFiles)
    .filter(({ uri }) => isManifestFileName(uri) && !isSamplePath(uri, snapshot.settings))
    .flatMap(file => readWritten(withUri(file, file.uri)))
    .filter(hasKnownAccount)

/** `targets` are those of the installation, and `built` all of the snapshot. */
export function listPossibleWorkloads(
  targets: readonly Target[],
  built: readonly Target[],
  snapshot: Snapshot,
): Workload[] {
  const ofTargets = (list: readonly Target[]) =>
    listWorkloads(list.flatMap(({ resources }) => resources.map(({ object }) => object)))
  const rendered = ofTargets(targets)
  const countByFile = Map.groupBy(rendered, ({ object }) => object.uri)
  // A hook for upgrades, or one that a value turns on, is only in the text of its template.
  const unrendered = listReleases(targets)
    .flatMap(({ chart }) => chart.files)
    .flatMap(({ path }) => snapshot.project().fileAt(path) ?? [])
    .flatMap(file => {
      const written = readWritten(file)
      return written.length > (countByFile.get(file.uri)?.length ?? 0) ? written : []
    })
  const others = ofTargets(without(built, targets).filter(target => !isTestData(target)))
  return [...rendered, ...unrendered, ...others, ...snapshot.memo(listOutsideWorkloads)]
}

/** No build keeps the custom resources that it does not know, so their files are read. For use with `snapshot.memo`. */
export const listScheduledResources = (snapshot: Snapshot): RareTask[] =>
  [...snapshot.files.values(), ...snapshot.memo(listOutsideFiles)]
    .filter(
      file =>
        isManifestFileName(file.uri) && /\bschedules?:/.test(file.text()) && file.text().includes('serviceAccountName'),
    )
    .flatMap(file => wholeFile(withUri(file, file.uri)).objects())
    .flatMap(readScheduledResource)
