/**
 * Adds the APIs of a cluster's CRDs to the .Capabilities of its charts, because Flux and Argo CD render charts against
 * the live cluster.
 */

import { memoize, memoizeByObject } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { groupOfApi, listApisOfCrd } from '../charts/apis.ts'
import type { Applied } from './application.ts'
import type { Part } from './follow.ts'

/** Renders a part again if its charts looked up an API that a CRD in the same cluster defines. */
export function withApisOfCluster(parts: readonly Part[]): Task<Part[]> {
  const active = parts.flatMap(({ applied, optional }) => (optional === undefined ? applied : []))
  const apisOfGroup = memoize((group: string) => new Set(active.flatMap(applied => listDefinedApis(applied, group))))
  return mapTask(parts, function* (part) {
    const asked = (part.applied.apiLookups ?? []).flatMap(({ absentApis }) => absentApis)
    const groups = new Set(asked.filter(api => apisOfGroup(groupOfApi(api)).has(api)).map(groupOfApi))
    if (groups.size === 0 || !part.applyWithApis) return part
    return { ...part, applied: yield* part.applyWithApis([...groups].flatMap(group => [...apisOfGroup(group)])) }
  })
}

const listDefinedApis = (applied: Applied, group: string): string[] => [
  ...listApisOfResources(applied).filter(api => groupOfApi(api) === group),
  ...(applied.apiLookups ?? []).flatMap(({ findSkippedApis }) => findSkippedApis(group)),
]

const listApisOfResources = memoizeByObject(({ resources }: Applied) =>
  resources.flatMap(({ object, optional }) => (optional === undefined ? listApisOfCrd(object) : [])),
)
