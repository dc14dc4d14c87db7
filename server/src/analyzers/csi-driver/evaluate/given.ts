import type { Mount } from '../../../api/request.ts'
import { type Minor, parseVersionRange } from '../../../kubernetes/version.ts'
import { isRequestMapping, readTextField, readTextListField, readTextMapField } from '../../../request/model/value.ts'
import type { MountFacts, PodFacts, Versions, VolumeFacts } from './facts.ts'

/** The request describes the volume completely, so that the files are not needed. */
export const isVolumeFullySpecified = ({ volume }: Mount): boolean =>
  volume.type !== undefined && volume.driver !== undefined

export const mountFactsOfRequest = (mount: Mount, version: Minor, gates: Versions['apiserverGates']): MountFacts => ({
  pod: podOf(mount),
  volume: volumeOf(mount),
  versions: resolveMountVersions(mount, version, gates),
  selinux: mount.node?.selinux ?? false,
  capabilities: mount.driverCapabilities && new Set(mount.driverCapabilities),
})

/**
 * Resolves the component versions and feature gates. The request's values take precedence over `version` and `gates`.
 */
export function resolveMountVersions(
  { cluster = {} }: Mount,
  version: Minor,
  gates: Versions['apiserverGates'],
): Versions {
  const apiserver = minorIn(cluster.apiserver) ?? version
  return {
    apiserver,
    kubelet: minorIn(cluster.kubelet) ?? apiserver,
    apiserverGates: cluster.gates?.apiserver ?? gates,
    kubeletGates: cluster.gates?.kubelet ?? gates,
    fieldValidation: cluster.fieldValidation ?? 'Warn',
  }
}

const minorIn = (text: string | undefined): Minor | undefined =>
  text === undefined ? undefined : parseVersionRange(text)?.to

function podOf({ pod }: Mount): PodFacts {
  return {
    namespace: pod.namespace,
    name: pod.name,
    uid: pod.uid,
    serviceAccountName: pod.serviceAccountName ?? 'default',
    fsGroup: pod.fsGroup,
    fsGroupChangePolicy: pod.fsGroupChangePolicy ?? '',
    seLinuxOptions: pod.seLinuxOptions && new Map(Object.entries(pod.seLinuxOptions)),
    seLinuxChangePolicy: pod.seLinuxChangePolicy ?? '',
  }
}

function volumeOf({ volume }: Mount): VolumeFacts {
  const text = (key: string): string | undefined => readTextField(volume, key) || undefined
  return {
    driver: volume.driver ?? '',
    name: volume.name,
    inline: volume.type === 'ephemeral',
    pvName: text('pvName'),
    handle: text('volumeHandle'),
    fsType: readTextField(volume, 'fsType'),
    accessModes: readTextListField(volume, 'accessModes'),
    isBlock: volume.volumeMode === 'Block',
    readOnly: volume.readOnly === true,
    attributes: mapIn(volume, 'volumeAttributes'),
    mountOptions: readTextListField(volume, 'mountOptions'),
    secret: secretOf(volume.nodePublishSecret),
    dynamic: false,
  }
}

const mapIn = (fields: Readonly<Record<string, unknown>>, key: string): ReadonlyMap<string, string> =>
  new Map(Object.entries(readTextMapField(fields, key) ?? {}))

const secretOf = (value: unknown): VolumeFacts['secret'] =>
  isRequestMapping(value) ? { name: readTextField(value, 'name'), data: mapIn(value, 'data') } : undefined
