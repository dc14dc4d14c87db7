import { formatMinor, type Minor } from '../../../kubernetes/version.ts'
import { joinShortList } from '../../shared/quoting.ts'
import type { DriverOf } from '../model/driver-of.ts'
import { tokenLifetimeSeconds } from '../model/served.ts'

/** A description of how one or more CSIDriver fields affect a mount. */
export interface Effect {
  /** The fields that cause it. */
  fields: readonly string[]
  words: string
}

/** Describes what a CSIDriver's settings do, each with the spec fields involved. `stored` has the defaults applied. */
export function listDriverEffects({ stored }: DriverOf, version: Minor): Effect[] {
  const modes = stored.volumeLifecycleModes
  const hasClaims = modes.includes('Persistent')
  return [
    { fields: ['volumeLifecycleModes'], words: formatModes(modes) },
    { fields: ['attachRequired'], words: formatAttach(stored.attachRequired, hasClaims) },
    { fields: ['podInfoOnMount'], words: formatInfo(stored.podInfoOnMount) },
    { fields: ['tokenRequests', 'serviceAccountTokenInSecrets'], words: formatTokens({ stored }, version) },
    { fields: ['requiresRepublish'], words: formatRepublish({ stored }) },
    { fields: ['fsGroupPolicy'], words: formatFsGroup(stored.fsGroupPolicy) },
    ...(hasClaims ? [{ fields: ['seLinuxMount'], words: formatSeLinux(stored.seLinuxMount === true, version) }] : []),
    ...schedulingEffects({ stored }),
  ]
}

type Stored = Pick<DriverOf, 'stored'>

const VOLUMES_OF_MODE = { Persistent: 'PVC-backed volumes', Ephemeral: 'inline volumes' }

const listVolumeKinds = (modes: readonly string[]): string[] =>
  Object.entries(VOLUMES_OF_MODE).flatMap(([mode, volumes]) => (modes.includes(mode) ? volumes : []))

/** Names the volumes that a change stops mounting, if there are any, and then those that remain. */
export function formatLostModes({ stored: before }: Stored, { stored: after }: Stored): string | undefined {
  const lost = listVolumeKinds(before.volumeLifecycleModes.filter(mode => !after.volumeLifecycleModes.includes(mode)))
  return lost.length > 0
    ? `No longer mounts ${lost.join(' and ')}. ${formatModes(after.volumeLifecycleModes)}`
    : undefined
}

function formatModes(modes: readonly string[]): string {
  const kinds = listVolumeKinds(modes)
  return kinds.length === 0 ? 'No volumes, because the modes are invalid.' : `Mounts ${kinds.join(' and ')}.`
}

function formatAttach(isRequired: boolean, hasClaims: boolean): string {
  if (!hasClaims) return 'Inline volumes are not attached.'
  return isRequired
    ? 'PVC-backed volumes are attached first: Kubernetes creates a VolumeAttachment, and the kubelet waits for the external-attacher.'
    : 'Volumes are not attached before they are mounted.'
}

const formatInfo = (isGiven: boolean): string =>
  isGiven
    ? "The driver gets the pod's name, namespace, UID and service account, and whether the volume is inline."
    : 'The driver gets no pod info.'

/** The first kubelet that reads serviceAccountTokenInSecrets. */
const READS_SWITCH = formatMinor(35)

function formatTokens({ stored }: Stored, version: Minor): string {
  const { tokenRequests, serviceAccountTokenInSecrets: inSecrets } = stored
  if (tokenRequests.length === 0) return 'The driver gets no pod tokens.'
  const audiences = tokenRequests.map(request => {
    const name = request.audience === '' ? 'the API server' : request.audience
    return `${name} (${tokenLifetimeSeconds(request)} seconds)`
  })
  const sentenceStart = `The driver gets tokens of the pod's service account for ${joinShortList(audiences, 'and', text => text)}`
  if (inSecrets !== true) return `${sentenceStart}, in volume_context.`
  const oldKubeletNote = version < 38 ? `; kubelets before ${READS_SWITCH} still pass them in volume_context` : ''
  return `${sentenceStart}, in secrets${oldKubeletNote}.`
}

function formatRepublish({ stored }: Stored): string {
  if (stored.requiresRepublish) return 'NodePublishVolume is repeated every 60 to 90 seconds while the pod runs.'
  return stored.tokenRequests.length > 0
    ? 'NodePublishVolume is called once per mount, so the driver gets no new tokens.'
    : 'NodePublishVolume is called once per mount.'
}

const formatFsGroup = (policy: string): string =>
  (Object.hasOwn(FS_GROUP, policy) ? FS_GROUP[policy] : undefined) ?? 'The fsGroupPolicy is invalid.'

const FS_GROUP: Readonly<Record<string, string>> = {
  ReadWriteOnceWithFSType:
    "The kubelet applies the pod's fsGroup only if the volume has an fsType and is either ReadWriteOnce or inline.",
  File: "The kubelet applies the pod's fsGroup to the files of each writable volume.",
  None: "The kubelet does not apply the pod's fsGroup.",
}

function formatSeLinux(isOn: boolean, version: Minor): string {
  if (!isOn) return 'On nodes with SELinux, the container runtime relabels each file.'
  return version >= 37
    ? 'On nodes with SELinux, PVC-backed volumes are mounted with the label of their pod.'
    : 'On nodes with SELinux, volumes whose only access mode is ReadWriteOncePod are mounted with the label of their pod; in 1.37 and later, all PVC-backed volumes.'
}

function schedulingEffects({ stored }: Stored): Effect[] {
  const { storageCapacity, nodeAllocatableUpdatePeriodSeconds: seconds, preventPodSchedulingIfMissing } = stored
  return [
    ...(storageCapacity
      ? [
          {
            fields: ['storageCapacity'],
            words: 'The scheduler checks the storage capacity (CSIStorageCapacity) before it selects a node.',
          },
        ]
      : []),
    ...(seconds === undefined
      ? []
      : [
          {
            fields: ['nodeAllocatableUpdatePeriodSeconds'],
            words: `Every ${seconds} seconds the kubelet updates the volume limit of its node.`,
          },
        ]),
    ...(preventPodSchedulingIfMissing
      ? [
          {
            fields: ['preventPodSchedulingIfMissing'],
            words: 'Pods with volumes of this driver run only on nodes where the driver is registered.',
          },
        ]
      : []),
  ]
}
