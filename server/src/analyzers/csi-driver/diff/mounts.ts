/** Finds the pods that a CSIDriver newly rejects, or no longer rejects, because their volumes changed. */

import type { DriverChange } from '../../../api/diff.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { formatKindAndName, mapVersions, type Version } from '../../../objects/changes.ts'
import { canDifferFromText, type KubernetesObject } from '../../../objects/object.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../contract/diff.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { checkVolumeLifecycle } from '../evaluate/lifecycle.ts'
import { type CsiVolume, listCsiVolumes } from '../evaluate/resolve.ts'
import { driversByName, readDriverWithDefaults } from '../model/driver-of.ts'

/** A CSI volume of a workload in one version. */
interface VolumeUse extends CsiVolume {
  version: Version
  workload: Workload
}

/**
 * Compares the drivers and modes that each workload uses. If they stay the same, only a change of the CSIDriver can
 * reject the pod, and that has its own entry.
 */
export function diffMounts(compared: Compared): Required<Pick<DiffDraft, 'drivers' | 'notCompared'>> {
  const drivers = mapVersions(version => driversByName(compared[version].objects))
  if (drivers.before.size + drivers.after.size === 0) return { drivers: [], notCompared: [] }
  const uses = mapVersions(version => listVolumeUses(version, compared[version].context.cluster))
  const keys = mapVersions(version => new Set(uses[version].map(keyOfUse)))
  const remainingWorkloads = new Set(compared.after.context.cluster.workloads.map(keyOfWorkload))
  const added = uses.after.filter(use => !keys.before.has(keyOfUse(use)))
  const removed = uses.before.filter(
    use => !keys.after.has(keyOfUse(use)) && remainingWorkloads.has(keyOfWorkload(use.workload)),
  )
  const judge = (use: VolumeUse) => judgeVolume(use, drivers[use.version].get(use.volume.driver) ?? [], compared)
  return {
    drivers: [...added, ...removed].filter(use => judge(use) === 'rejected').map(use => toEntry(use, compared)),
    notCompared: added
      .filter(use => use.volume.inline && judge(use) === 'unknown')
      .map(use => ({
        action: 'adds',
        subject: formatVolume(use),
        why: 'not-evaluated',
        about: 'the template code or the encrypted values of its CSIDriver',
        cause: findCauses(use, compared)[0],
      })),
  }
}

const keyOfWorkload = ({ kind, namespace, name }: Workload): string => `${kind} ${namespace}/${name}`

const keyOfUse = ({ workload, volume }: VolumeUse): string =>
  `${keyOfWorkload(workload)} ${volume.driver} ${volume.inline} ${volume.isBlock}`

const listVolumeUses = (version: Version, cluster: ManifestIndex): VolumeUse[] =>
  distinctBy(
    cluster.workloads.flatMap(workload =>
      listCsiVolumes(workload, cluster).map(use => ({ ...use, version, workload })),
    ),
    keyOfUse,
  )

/** A driver that is not in the files is usually installed from elsewhere. Of several with one name, any may be meant. */
function judgeVolume(
  { version, volume }: VolumeUse,
  drivers: readonly KubernetesObject[],
  compared: Compared,
): 'allowed' | 'rejected' | 'unknown' {
  const isAllowedBy = (driver: KubernetesObject) =>
    !checkVolumeLifecycle(readDriverWithDefaults(driver, compared[version].context).stored, { volume }).error
  if (drivers.length === 0 || drivers.some(isAllowedBy)) return 'allowed'
  return drivers.some(canDifferFromText) ? 'unknown' : 'rejected'
}

const formatVolume = ({ workload, volume }: VolumeUse): string =>
  `the ${volume.inline ? 'inline' : 'PVC-backed'} volume ${quoteIfNeeded(volume.name)} of ${formatKindAndName(workload.object)}`

function toEntry(use: VolumeUse, compared: Compared): EntryDraft<DriverChange> {
  const { version, workload, volume } = use
  const isRejected = version === 'after'
  const effect = isRejected
    ? `The driver does not allow ${formatVolume(use)}, so the pod does not start.`
    : `The driver did not allow ${formatVolume(use)}. The pod no longer has such a volume.`
  return {
    driver: volume.driver,
    field: 'volumeLifecycleModes',
    effect,
    mustRecreate: false,
    volume: { workload: formatKindAndName(workload.object), name: displayText(volume.name), isRejected },
    causes: findCauses(use, compared),
  }
}

/** The change is in the workload, or else in the claim, class or PersistentVolume that leads to the driver. */
function findCauses({ version, workload, volume, path, claim }: VolumeUse, { changes }: Compared) {
  return changes.causes([
    { version, object: workload.object, path },
    ...(claim ? [{ version, object: claim.object, path: claim.spec.path }] : []),
    ...(volume.at ? [{ version, object: volume.at.object, path: volume.at.place.path }] : []),
  ])
}
