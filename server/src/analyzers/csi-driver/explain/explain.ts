import type { MountOutcome } from '../../../api/explanation.ts'
import type { Mount, Request } from '../../../api/request.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { createObject, type KubernetesObject } from '../../../objects/object.ts'
import { parseDocument } from '../../../yaml/parse-document.ts'
import { sizeOf } from '../../../yaml/size.ts'
import type { ExplainContext } from '../../context.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { driversByName } from '../driver-of.ts'
import { type AdmissionResult, admitDriver, NOTHING_TAKEN } from './admission.ts'
import type { MountFacts } from './facts.ts'
import type { FsGroup } from './fs-group.ts'
import { givenFacts, isGiven } from './given.ts'
import type { KnownBoolean } from './lifecycle.ts'
import { type Mounted, type Preview, preview } from './preview.ts'
import type { PublishKey } from './publish-parameters.ts'
import { fsGroupReason, seLinuxReason } from './reasons.ts'
import { resolveMount } from './resolve.ts'
import type { SeLinux } from './selinux.ts'
import { traceOf } from './trace/trace.ts'
import { unresolved, verdictOf } from './trace/verdict.ts'
import { versionTable } from './versions.ts'

/** Explains mounts, one at a time. A complete mount request is explained even without any CSIDriver. */
export function mountExplainer(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
): (request: Request) => Task<ExplanationDraft[]> {
  const drivers = driversByName(objects)
  const isEmpty = objects.length === 0 && context.cluster.workloads.length === 0
  return function* (request) {
    if (!isMountRequest(request)) return []
    if (isGiven(request)) return yield* explanationsOf(givenFacts(request, context.version, context.gates), drivers)
    if (isEmpty) return []
    const resolved = resolveMount(request, context)
    if ('problem' in resolved) return [unresolved(resolved, objects[0] ?? missingDriver())]
    return yield* explanationsOf(resolved, drivers)
  }
}

const isMountRequest = (request: Request): request is Mount => 'volume' in request

/** One explanation for each CSIDriver of that name, or one if there is none. */
function* explanationsOf(
  facts: MountFacts,
  drivers: ReadonlyMap<string, readonly KubernetesObject[]>,
): Task<ExplanationDraft[]> {
  const objects = drivers.get(facts.volume.driver) ?? [undefined]
  // Each driver is validated for every version.
  for (const object of objects) yield object && 20 * sizeOf(object.root)
  return yield* flatMapTask(objects, object => [explanationOf(facts, object)])
}

function explanationOf(facts: MountFacts, object: KubernetesObject | undefined): ExplanationDraft {
  const taken = object ? admitDriver(object, facts.versions) : { ...NOTHING_TAKEN, stored: undefined }
  const found = taken.accepted ? preview(taken.stored, facts) : undefined
  const table = versionTable(object, facts)
  const shown = { object, facts, taken, preview: found, table }
  return {
    kind: 'csi-driver',
    object: object ?? facts.volume.at?.object ?? missingDriver(),
    verdict: () => verdictOf(shown),
    outcome: {
      ...outcomeOf(taken, found),
      versions: table.map(({ apiserver, kubelet, says }) => ({ apiserver, kubelet, says })),
    },
    trace: () => traceOf(shown),
  }
}

/** A placeholder for a CSIDriver that is not in the files. */
function missingDriver(): KubernetesObject {
  const document = parseDocument('')
  return createObject({
    uri: '',
    index: 0,
    outer: document,
    document,
    root: { type: 'mapping', flow: false, entries: [], open: false, start: 0, end: 0 },
    path: [],
    outerPath: [],
    apiVersion: undefined,
    kind: undefined,
    toRange: () => ({ start: { line: 0, character: 0 }, end: { line: 0, character: 0 } }),
  })
}

/** As plain values: tokens are {"$tokens": {audience: seconds}}, and unknown values are "depends". */
function outcomeOf(taken: Omit<AdmissionResult, 'stored'>, preview: Preview | undefined): MountOutcome {
  const { accepted, errors, dropped, warnings } = taken
  const apiServer = { accepted, errors, dropped, warnings }
  if (!preview) return { apiServer, published: false }
  const { lifecycle, mounted } = preview
  if (!mounted) return { apiServer, lifecycleMode: lifecycle.mode, published: false, error: lifecycle.error }
  return { apiServer, lifecycleMode: lifecycle.mode, published: true, ...mountedOutcome(mounted) }
}

function mountedOutcome(mounted: Mounted): MountOutcome {
  const { attachment, handover, fsGroup, selinux, mountFlags, readOnly, republish } = mounted
  return {
    attach: {
      volumeAttachment: attachment.volumeAttachment,
      controllerPublish: knownOr(attachment.controllerPublish),
    },
    nodeStage: knownOr(mounted.stage),
    volumeId: mounted.volumeId,
    targetPath: mounted.targetPath,
    volumeContext: valuesOf(handover.volumeContext),
    secrets: valuesOf(handover.secrets),
    fsGroup: fsGroupOutcome(fsGroup),
    selinux: seLinuxOutcome(selinux),
    mountFlags,
    readOnly,
    republish: republish ?? null,
  }
}

const knownOr = (known: KnownBoolean): boolean | 'depends' => known ?? 'depends'

const fsGroupOutcome = (fsGroup: FsGroup) => ({
  by: fsGroup.unlessDriver || fsGroup.unlessFsType ? 'depends' : fsGroup.by,
  reason: fsGroupReason(fsGroup),
})

const seLinuxOutcome = ({ option, why }: SeLinux) => ({
  mountOption: why === 'node-unknown' ? 'depends' : (option ?? null),
  reason: seLinuxReason(why),
})

const valuesOf = (keys: readonly PublishKey[]): Record<string, unknown> =>
  Object.fromEntries(
    keys.map(({ key, value }) => [key, typeof value === 'string' ? value : { $tokens: Object.fromEntries(value) }]),
  )
