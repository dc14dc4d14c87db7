/**
 * Finds the Flux Kustomizations and Argo CD Applications that no kustomization.yaml lists. They count as not deployed,
 * but someone may still apply them by hand.
 */

import { memoizeByObject } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import { deployerKindOf } from '../../files/deployers.ts'
import { withDiscoveredTargets } from '../../snapshot/snapshot.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { createReadTest } from '../../target-selection/relevance.ts'
import { appliedObjects, isEnabled, isEntryPoint, type Target } from '../../targets/target.ts'
import { isAccessQuery, type QueryContext, toSelectionQuery } from '../context.ts'
import type { Row } from '../rows.ts'
import { identifyTarget, varyRow } from './build.ts'
import { describeScenarios } from './trials.ts'

/** Returns a note for each disabled application that would change the verdict: "With apps/locks/ks.yaml: denied". */
export function* describeDisabledApplications<T>(context: QueryContext<T>, row: Row<T>): Task<string[]> {
  const { snapshot, query } = context
  if (!isAccessQuery(query) || query.isFinal(row.value)) return []
  const scenarios = (yield* findDisabledApplications(context, row.cluster)).map(application => ({
    title: snapshot.nameOf(application.path),
    scenario: varyRow(
      context,
      row,
      isEnabled(application)
        ? { type: 'enable', parts: [application.path] }
        : { type: 'add', added: identifyTarget(application) },
    ),
  }))
  return (yield* describeScenarios(context, row, scenarios)).map(({ text }) => text)
}

/** Returns a target for each disabled application that has an object which the query reads in a Flux or Argo CD cluster. */
function* findDisabledApplications<T>(
  { snapshot, query }: QueryContext<T>,
  { targets, parts }: JoinedTargets,
): Task<Target[]> {
  const entryPoints = targets.filter(isEntryPoint)
  if (entryPoints.length === 0) return []
  // A configured target only has the files that it reaches.
  const { built } = yield* withDiscoveredTargets(snapshot).targets()
  const applications = [
    ...built.filter(target => isEntryPoint(target) && !isEnabled(target)),
    ...entryPoints.flatMap(listOptionalApplications),
  ].filter(({ path }) => !parts.includes(path) && !targets.some(target => target.path === path))
  if (applications.length === 0) return []
  const isRead = createReadTest([...targets, ...applications], toSelectionQuery(query))
  return applications.filter(target => appliedObjects(target).some(object => isRead(object, target)))
}

/** Lists the applications that an entry point's kustomizations have commented out, or omit from their own folder. */
const listOptionalApplications = memoizeByObject((entryPoint: Target): Target[] =>
  [...Map.groupBy(entryPoint.resources, ({ optional }) => optional)].flatMap(([path, resources]) => {
    if (path === undefined || !resources.some(({ object }) => deployerKindOf(object))) return []
    const enabled = resources.map(({ optional, ...resource }) => resource)
    return { ...entryPoint, path, resources: enabled, gaps: [], embedded: [] }
  }),
)
