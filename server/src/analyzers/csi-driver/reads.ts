/**
 * Declares which objects can affect the explanation of a CSI mount. It also declares which gaps can affect it. A gap is
 * a source that could not be read, such as a remote chart.
 */

import { canScopeHold } from '../../cluster/gap.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { Reads } from '../contract/reads.ts'

export const STORAGE_KINDS = ['CSIDriver', 'StorageClass', 'PersistentVolume', 'PersistentVolumeClaim']

export const csiDriverReads: Reads = {
  kinds: [...STORAGE_KINDS, 'ServiceAccount'],
  isReadIfNamed: isWorkload,
  findDecidingGaps: (gaps, { participants, namespacesOf }) =>
    participants.length === 0
      ? gaps
      : gaps.filter(({ scope }) => canScopeHold(scope, { namespaces: participants.flatMap(namespacesOf) })),
}
