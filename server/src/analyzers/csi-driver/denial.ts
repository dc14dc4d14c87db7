/**
 * Finds the first mount that the kubelet rejects because of its lifecycle mode, with the candidate edit that allows the
 * mode.
 */
import type { Request } from '../../api/request.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { CandidateEdit, Denial } from '../contract/candidate-edit.ts'
import type { ExplainContext } from '../contract/context.ts'
import { addLifecycleMode } from './advice-parts.ts'
import { driversByName, readDriverWithDefaults } from './driver-of.ts'
import { isVolumeFullySpecified, mountFactsOfRequest } from './explain/given.ts'
import { checkVolumeLifecycle } from './explain/lifecycle.ts'
import { resolveMount } from './explain/resolve.ts'

/**
 * Finds the first requested mount that the kubelet refuses because of volumeLifecycleModes, and proposes an edit:
 * adding the mode to the CSIDriver, or creating the CSIDriver.
 */
export function findMountDenial(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[],
): Denial | undefined {
  for (const request of requests.filter(anyRequest => 'volume' in anyRequest)) {
    const facts = isVolumeFullySpecified(request)
      ? mountFactsOfRequest(request, context.version, context.gates)
      : resolveMount(request, context)
    if ('problem' in facts) continue
    const { driver: name, at } = facts.volume
    const object = driversByName(objects).get(name)?.at(-1)
    const resolvedDriver = object && readDriverWithDefaults(object, context)
    const { mode, error } = checkVolumeLifecycle(resolvedDriver?.stored, facts)
    if (error === undefined) continue
    // PVC-backed volumes work without a CSIDriver, so a new CSIDriver must also list Persistent.
    const spec = { volumeLifecycleModes: ['Persistent', mode] }
    const values = [{ apiVersion: 'storage.k8s.io/v1', kind: 'CSIDriver', metadata: { name }, spec }]
    const candidateEdit: CandidateEdit = resolvedDriver
      ? {
          title: `Add the mode ${mode} to CSIDriver ${name} (the field is immutable, so recreate the object)`,
          edits: [{ object, changes: [addLifecycleMode(resolvedDriver.driver, mode)] }],
        }
      : {
          title: `Add CSIDriver ${name} with the mode ${mode}`,
          edits: [{ values, near: [...objects, ...(at ? [at.object] : [])] }],
        }
    return { key: `${name} ${mode}`, requests: [request], candidateEdits: [candidateEdit] }
  }
  return undefined
}
