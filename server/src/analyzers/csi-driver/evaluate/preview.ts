import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { Truth } from '../../contract/truth.ts'
import type { StoredDriver } from '../model/served.ts'
import type { MountFacts } from './facts.ts'
import { type FsGroup, resolveFsGroup } from './fs-group.ts'
import {
  type Attachment,
  checkVolumeLifecycle,
  evaluateDriverCapability,
  type Lifecycle,
  resolveAttachment,
} from './lifecycle.ts'
import { buildPublishParameters, type PublishParameters } from './publish-parameters.ts'
import { resolveSeLinuxMount, type SeLinux } from './selinux.ts'

/** What the driver gets for a volume, and what else Kubernetes does for it. */
export interface Preview {
  lifecycle: Lifecycle
  /** undefined: the kubelet does not mount the volume. */
  mounted: Mounted | undefined
}

export interface Mounted {
  attachment: Attachment
  stage: Truth
  volumeId: string
  targetPath: string
  handover: PublishParameters
  fsGroup: FsGroup
  selinux: SeLinux
  mountFlags: string[]
  readOnly: boolean
  /** undefined for block volumes. */
  republish: boolean | undefined
}

/** Simulates mounting a volume. `driver` is the CSIDriver after defaulting, or undefined if there is none. */
export function previewMount(driver: StoredDriver | undefined, facts: MountFacts): Preview {
  const lifecycle = checkVolumeLifecycle(driver, facts)
  if (lifecycle.error !== undefined) return { lifecycle, mounted: undefined }
  const { volume } = facts
  const selinux = resolveSeLinuxMount(driver, facts)
  const options = volume.isBlock || volume.inline ? [] : volume.mountOptions
  const mounted: Mounted = {
    attachment: resolveAttachment(driver, facts),
    stage: volume.inline ? false : evaluateDriverCapability('STAGE_UNSTAGE_VOLUME', facts),
    volumeId: volumeId(facts),
    targetPath: targetPath(facts),
    handover: buildPublishParameters(driver, facts),
    fsGroup: resolveFsGroup(driver, facts),
    selinux,
    mountFlags: [...options, ...(selinux.option === undefined ? [] : [selinux.option])],
    readOnly: volume.readOnly,
    republish: volume.isBlock ? undefined : (driver?.requiresRepublish ?? false),
  }
  return { lifecycle, mounted }
}

const KUBELET = '/var/lib/kubelet'

/** A placeholder for what is known only when the pod runs. */
const POD_UID = '<pod UID>'

/** The volume_id that NodePublishVolume gets; for inline volumes the kubelet generates it (csi_mounter.go). */
function volumeId({ pod, volume }: MountFacts): string {
  if (!volume.inline) return volume.handle ?? '<volume ID from the driver>'
  return pod.uid === undefined
    ? `csi-<sha256 of the pod UID and "${volume.name}">`
    : `csi-${bytesToHex(sha256(utf8ToBytes(pod.uid + volume.name)))}`
}

/** Where the driver mounts the volume, or places the device of a block volume. */
function targetPath({ pod, volume }: MountFacts): string {
  const uid = pod.uid ?? POD_UID
  const pv = volume.pvName ?? '<PersistentVolume name>'
  if (volume.isBlock) return `${KUBELET}/plugins/kubernetes.io/csi/volumeDevices/publish/${pv}/${uid}`
  return `${KUBELET}/pods/${uid}/volumes/kubernetes.io~csi/${volume.inline ? volume.name : pv}/mount`
}
