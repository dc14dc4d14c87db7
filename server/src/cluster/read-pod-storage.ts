import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type { Path } from '../yaml/path.ts'
import { findPodPath } from './pod-places.ts'
import type { PodStorage, PodVolume } from './pod-storage.ts'
import { readClaimSpec } from './read-storage.ts'
import type { Workload } from './workload.ts'

/**
 * Reads a workload's volumes and mount settings. They are not part of `Workload`, because most checks do not need them.
 */
export function readPodStorage(workload: Workload): PodStorage {
  const { object, kind } = workload
  const reader = createReader(object.root, object.path)
  const spec = readPodSpec(workload)
  const security = spec.struct('securityContext')
  const volumes = spec.items('volumes').map(({ node, path }) => readVolume(createReader(node, path)))
  const templates = kind === 'StatefulSet' ? readTemplates(reader.struct('spec')) : []
  return {
    workload,
    path: spec.path,
    uid: kind === 'Pod' ? workload.metadata.uid : '',
    serviceAccountName: spec.text('serviceAccountName') || spec.text('serviceAccount') || 'default',
    fsGroup: security?.integer('fsGroup'),
    fsGroupChangePolicy: security?.text('fsGroupChangePolicy') ?? '',
    seLinuxOptionsFor: createSeLinuxLookup(spec, security),
    seLinuxChangePolicy: security?.text('seLinuxChangePolicy') ?? '',
    // updateStorage of the StatefulSet controller: a claim replaces a volume with the same name.
    volumes: [...volumes.filter(({ name }) => !templates.some(template => template.name === name)), ...templates],
    incomplete: spec.incomplete() || (security?.incomplete() ?? false),
  }
}

/** The pod spec, in a Pod or a template. */
export function readPodSpec({ object }: Workload): StructReader {
  const steps = [...(findPodPath(object) ?? []), 'spec']
  const path: Path = [...object.path, ...steps]
  let reader: StructReader | undefined = createReader(object.root, object.path)
  for (const step of steps) reader = reader?.struct(step)
  return reader ?? createReader(undefined, path)
}

function readVolume(reader: StructReader): PodVolume {
  const nameAndPath = { name: reader.text('name'), path: reader.path }
  const csi = reader.struct('csi')
  if (csi) {
    return {
      ...nameAndPath,
      source: 'csi',
      readOnly: csi.bool('readOnly') ?? false,
      driver: csi.text('driver'),
      fsType: csi.text('fsType'),
      attributes: csi.textMap('volumeAttributes'),
      secret: csi.struct('nodePublishSecretRef')?.text('name') ?? '',
    }
  }
  const claim = reader.struct('persistentVolumeClaim')
  if (claim) {
    return {
      ...nameAndPath,
      source: 'claim',
      claim: claim.text('claimName'),
      readOnly: claim.bool('readOnly') ?? false,
    }
  }
  const spec = reader.struct('ephemeral')?.struct('volumeClaimTemplate')?.struct('spec')
  if (spec) return { ...nameAndPath, source: 'template', of: 'pod', spec: readClaimSpec(spec), readOnly: false }
  return { ...nameAndPath, source: 'other', readOnly: false }
}

/** Each template is a volume with the same name in every pod. */
const readTemplates = (spec: StructReader | undefined): PodVolume[] =>
  (spec?.items('volumeClaimTemplates') ?? []).map(({ node, path }) => {
    const reader = createReader(node, path)
    const claim = reader.struct('spec') ?? createReader(undefined, [...path, 'spec'])
    const name = reader.struct('metadata')?.text('name') ?? ''
    return { name, path, source: 'template', of: 'set', spec: readClaimSpec(claim), readOnly: false }
  })

/**
 * Returns a lookup for a volume's SELinux options. The first container that mounts the volume takes precedence over the
 * pod. For an unmounted volume, the pod takes precedence over the first container with options.
 */
function createSeLinuxLookup(spec: StructReader, security: StructReader | undefined): PodStorage['seLinuxOptionsFor'] {
  const podOptions = optionsIn(security)
  const containers = [...spec.items('initContainers'), ...spec.items('containers')].map(({ node, path }) => {
    const container = createReader(node, path)
    const mounts = container.items('volumeMounts').map(mount => createReader(mount.node, mount.path).text('name'))
    return { mounts, own: optionsIn(container.struct('securityContext')) }
  })
  return volume => {
    const mountingContainer = containers.find(({ mounts }) => mounts.includes(volume))
    return mountingContainer
      ? (mountingContainer.own ?? podOptions)
      : (podOptions ?? containers.find(({ own: containerOptions }) => containerOptions !== undefined)?.own)
  }
}

const optionsIn = (security: StructReader | undefined): ReadonlyMap<string, string> | undefined =>
  security?.struct('seLinuxOptions') && security.textMap('seLinuxOptions')
