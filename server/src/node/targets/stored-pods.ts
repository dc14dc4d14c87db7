/** Removes the parts of a cluster's objects that no answer needs. A parsed value takes about 200 bytes, and a pod has hundreds. */
import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import type { StoredObject } from './cluster-text.ts'

type Fields = Record<string, unknown>

const UNUSED = {
  metadata: 'managedFields creationTimestamp resourceVersion generation'.split(' '),
  spec: `affinity tolerations topologySpreadConstraints schedulerName priority priorityClassName preemptionPolicy
    terminationGracePeriodSeconds enableServiceLinks imagePullSecrets readinessGates`.split(/\s+/),
  container: `resources resizePolicy livenessProbe readinessProbe startupProbe lifecycle imagePullPolicy
    terminationMessagePath terminationMessagePolicy`.split(/\s+/),
}

const POD_STATUS = ['phase', 'podIP', 'podIPs', 'hostIP', 'hostIPs']

/** The parts of a container and of a volume that decide a connection or a mount. */
const DECIDING = {
  container: ['name', 'image', 'ports', 'restartPolicy'],
  volume: ['name', 'csi', 'persistentVolumeClaim', 'ephemeral'],
}

const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value !== null ? (value as Fields) : {})

const filterFields = (value: unknown, keys: readonly string[], isKept: boolean): Fields =>
  Object.fromEntries(Object.entries(fieldsOf(value)).filter(([key]) => keys.includes(key) === isKept))

const mapItems = (list: unknown, change: (item: unknown) => Fields) => (Array.isArray(list) ? list.map(change) : list)

function changeContainers(spec: Fields, change: (container: unknown) => Fields): Fields {
  return {
    ...spec,
    containers: mapItems(spec.containers, change),
    initContainers: mapItems(spec.initContainers, change),
  }
}

const trimSpec = (spec: unknown): Fields =>
  changeContainers(filterFields(spec, UNUSED.spec, false), container =>
    filterFields(container, UNUSED.container, false),
  )

function withoutDetails(spec: Fields): Fields {
  // A container's SELinux options apply to the volumes that it mounts.
  const mounts = JSON.stringify([spec.containers, spec.initContainers]).includes('"seLinuxOptions"')
  const containerKeys = [...DECIDING.container, ...(mounts ? ['securityContext', 'volumeMounts'] : [])]
  // Without the automatic token, a projected volume decides whether the pod has one.
  const volumeKeys = [...DECIDING.volume, ...(spec.automountServiceAccountToken === false ? ['projected'] : [])]
  return {
    ...changeContainers(spec, container => filterFields(container, containerKeys, true)),
    volumes: mapItems(spec.volumes, volume => filterFields(volume, volumeKeys, true)),
  }
}

function trimPod(pod: Fields, hasDetails: boolean): Fields {
  const spec = trimSpec(pod.spec)
  return {
    ...pod,
    metadata: filterFields(pod.metadata, [...UNUSED.metadata, ...(hasDetails ? [] : ['annotations'])], false),
    spec: hasDetails ? spec : withoutDetails(spec),
    status: filterFields(pod.status, POD_STATUS, true),
  }
}

function trimWorkload(workload: Fields): Fields {
  const spec = fieldsOf(workload.spec)
  const template = fieldsOf(spec.template)
  return { ...workload, spec: { ...spec, template: { ...template, spec: trimSpec(template.spec) } }, status: undefined }
}

const isPod = ({ apiVersion, kind }: StoredObject): boolean => apiVersion === 'v1' && kind === 'Pod'

/** Replicas have the same details, so one pod speaks for its owner. */
function identifyOwner(pod: unknown): string {
  const { namespace, name, ownerReferences } = fieldsOf(fieldsOf(pod).metadata)
  const owner = fieldsOf(Array.isArray(ownerReferences) ? ownerReferences[0] : undefined)
  return `${namespace}/${owner.kind}/${owner.name ?? name}`
}

/** Creates a function for the objects of one listing. It counts their pods. */
export function createObjectTrimmer(): (value: unknown) => StoredObject {
  let pods = 0
  const owners = new Set<string>()
  return value => {
    const object = fieldsOf(value)
    if (!isPod(object)) return object.apiVersion === 'apps/v1' || object.kind === 'Job' ? trimWorkload(object) : object
    const owner = identifyOwner(object)
    const position = owners.has(owner) ? pods + 1 : owners.add(owner).size
    pods++
    return trimPod(object, position <= INPUT_LIMITS.detailedPods)
  }
}

/** Says what was removed although a rule or a hint can read it. */
export function describeOmittedDetails(objects: readonly StoredObject[]): string[] {
  const owners = new Set(objects.filter(isPod).map(identifyOwner)).size
  const share = `${formatCount(INPUT_LIMITS.detailedPods)} of ${formatCount(owners)} workloads`
  return owners > INPUT_LIMITS.detailedPods
    ? [`only ${share} are read with their commands, variables and annotations`]
    : []
}
