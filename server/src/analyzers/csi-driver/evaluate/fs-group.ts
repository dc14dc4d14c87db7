import type { Minor } from '../../../kubernetes/version.ts'
import type { Truth } from '../../contract/truth.ts'
import type { StoredDriver } from '../model/served.ts'
import { createRuntimeCondition, type MountFacts } from './facts.ts'
import { evaluateDriverCapability } from './lifecycle.ts'

/** Whether the kubelet or the driver applies the pod's fsGroup. */
export interface FsGroup {
  by: 'kubelet' | 'driver' | 'none'
  why: FsGroupReason
  /** `by` is wrong if the driver has VOLUME_MOUNT_GROUP and so applies fsGroup itself. */
  unlessDriver: Truth
  /** Neither the pod nor the class has an fsType, but the provisioner may set one. */
  unlessFsType: Truth
}

export type FsGroupReason =
  | 'block'
  | 'no-group'
  | 'capability'
  | 'policy-none'
  | 'read-only'
  | 'policy-file'
  | 'no-fs-type'
  | 'no-default-fs-type'
  | 'inline'
  | 'once'
  | 'default-fs-type'
  | 'not-once'

/** In this version and later, ReadWriteOncePod counts as ReadWriteOnce. */
const COUNTS_ONCE_POD: Minor = 32

/**
 * Determines who applies the pod's fsGroup. Mirrors supportsFSGroup in csi_mounter.go. Without a CSIDriver, the default
 * policy applies.
 */
export function resolveFsGroup(driver: StoredDriver | undefined, facts: MountFacts): FsGroup {
  const { pod, volume } = facts
  if (volume.isBlock) return { by: 'none', why: 'block', ...CERTAIN }
  if (pod.fsGroup === undefined) return { by: 'none', why: 'no-group', ...CERTAIN }
  const capability = evaluateDriverCapability('VOLUME_MOUNT_GROUP', facts)
  if (capability === true) return { by: 'driver', why: 'capability', ...CERTAIN }
  const why = byPolicy(driver?.fsGroupPolicy ?? 'ReadWriteOnceWithFSType', facts)
  const unlessFsType = why === 'no-fs-type' &&
    volume.dynamic &&
    isReadWriteOnce(facts) && [createRuntimeCondition('the external-provisioner sets an fsType')]
  return { by: KUBELET_APPLIES_REASONS.has(why) ? 'kubelet' : 'none', why, unlessDriver: capability, unlessFsType }
}

const CERTAIN = { unlessDriver: false, unlessFsType: false }

const KUBELET_APPLIES_REASONS: ReadonlySet<FsGroupReason> = new Set([
  'policy-file',
  'inline',
  'once',
  'default-fs-type',
])

function byPolicy(policy: string, facts: MountFacts): FsGroupReason {
  const { volume } = facts
  if (policy === 'None') return 'policy-none'
  if (volume.readOnly) return 'read-only'
  if (policy === 'File') return 'policy-file'
  if (volume.fsType === '') return volume.hasProvisionerFsType ? 'no-default-fs-type' : 'no-fs-type'
  if (volume.inline) return 'inline'
  if (!isReadWriteOnce(facts)) return 'not-once'
  return volume.hasProvisionerFsType ? 'default-fs-type' : 'once'
}

const isReadWriteOnce = ({ volume: { accessModes }, versions }: MountFacts): boolean =>
  accessModes.includes('ReadWriteOnce') ||
  (versions.kubelet >= COUNTS_ONCE_POD && accessModes.includes('ReadWriteOncePod'))
