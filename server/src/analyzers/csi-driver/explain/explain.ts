import type { Mount, Request } from '../../../api/request.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { createObject, type KubernetesObject } from '../../../objects/object.ts'
import { parseDocument } from '../../../yaml/parse-document.ts'
import type { ExplainContext } from '../../context.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { driversByName } from '../driver-of.ts'
import { admitDriver, NOTHING_TAKEN } from './admission.ts'
import { assumedFacts, withAssumedPod } from './assumed-pod.ts'
import type { MountFacts } from './facts.ts'
import { givenFacts, isGiven } from './given.ts'
import { outcomeOf } from './outcome.ts'
import { preview } from './preview.ts'
import { resolveMount } from './resolve.ts'
import { traceOf } from './trace/trace.ts'
import { reasonOf, unresolved } from './trace/verdict.ts'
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
    const resolved = request.isPodAssumed ? assumedFacts(request, drivers, context) : resolveMount(request, context)
    if ('problem' in resolved) return [unresolved(resolved, objects[0] ?? missingDriver(), context.cluster)]
    const answers = yield* explanationsOf(resolved, drivers)
    return request.isPodAssumed ? answers.map(answer => withAssumedPod(answer, resolved)) : answers
  }
}

const isMountRequest = (request: Request): request is Mount => 'volume' in request

/** One explanation for each CSIDriver of that name, or one if there is none. */
function explanationsOf(
  facts: MountFacts,
  drivers: ReadonlyMap<string, readonly KubernetesObject[]>,
): Task<ExplanationDraft[]> {
  const objects = drivers.get(facts.volume.driver) ?? [undefined]
  return flatMapTask(objects, object => [explanationOf(facts, object)])
}

function explanationOf(facts: MountFacts, object: KubernetesObject | undefined): ExplanationDraft {
  const taken = object ? admitDriver(object, facts.versions) : { ...NOTHING_TAKEN, stored: undefined }
  const mountPreview = taken.accepted ? preview(taken.stored, facts) : undefined
  const table = versionTable(object, facts)
  const shown = { object, facts, taken, preview: mountPreview, table }
  return {
    kind: 'csi-driver',
    object: object ?? facts.volume.at?.object ?? missingDriver(),
    reason: () => reasonOf(shown),
    outcome: {
      ...outcomeOf(taken, mountPreview, facts),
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
