import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import type { StoredDriver } from '../model/served.ts'
import type { MountFacts } from './facts.ts'

/** Whether the volume is mounted with the SELinux label of the pod. */
export interface SeLinux {
  /** The mount option; undefined: none, or unknown whether the node has SELinux. */
  option: string | undefined
  why: SeLinuxReason
}

export type SeLinuxReason =
  | 'mounted'
  /** Mounted with a label if the node has SELinux. */
  | 'node-unknown'
  | 'block'
  | 'node-off'
  | 'inline'
  | 'gate-off'
  | 'driver'
  | 'no-label'
  | 'recursive'
  | 'access-modes'

/**
 * Determines the SELinux mount option. Mirrors GetMountSELinuxSupport (pkg/volume/util/selinux.go) and the kubelet's
 * additional checks (KEP-1710).
 */
export function resolveSeLinuxMount(driver: StoredDriver | undefined, facts: MountFacts): SeLinux {
  const why = reasonOf(driver, facts)
  if (why !== 'mounted') return { option: undefined, why }
  return { option: `context="${labelOf(facts.pod.seLinuxOptions ?? new Map())}"`, why }
}

/**
 * Returns the first reason why the kubelet does not pass the pod's SELinux label as a mount option, or "mounted" if it
 * does.
 */
function reasonOf(
  driver: StoredDriver | undefined,
  { pod, volume, versions, selinux: nodeHasSeLinux }: MountFacts,
): SeLinuxReason {
  const { kubelet, kubeletGates } = versions
  if (volume.isBlock) return 'block'
  if (nodeHasSeLinux === false) return 'node-off'
  if (volume.inline) return 'inline'
  if (!isGateEnabled('SELinuxMountReadWriteOncePod', kubelet, kubeletGates)) return 'gate-off'
  if (driver?.seLinuxMount !== true) return 'driver'
  if (!pod.seLinuxOptions || pod.seLinuxOptions.size === 0) return 'no-label'
  const knowsPolicy = isGateEnabled('SELinuxChangePolicy', kubelet, kubeletGates)
  if (knowsPolicy && pod.seLinuxChangePolicy === 'Recursive') return 'recursive'
  const isOncePod = volume.accessModes.length === 1 && volume.accessModes[0] === 'ReadWriteOncePod'
  if (!isOncePod && !isGateEnabled('SELinuxMount', kubelet, kubeletGates)) return 'access-modes'
  return nodeHasSeLinux === undefined ? 'node-unknown' : 'mounted'
}

/** Builds the SELinux file label from the pod's user and level, and the standard role and type for container files. */
const labelOf = (options: ReadonlyMap<string, string>): string =>
  `${options.get('user') || 'system_u'}:object_r:container_file_t:${options.get('level') || 's0'}`
