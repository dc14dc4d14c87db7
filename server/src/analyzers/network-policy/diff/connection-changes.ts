/** The entry point of `diff` for network policies: lists the connections that a change opens and closes. */

import type { Request } from '../../../api/request.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { mapVersions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft } from '../../contract/diff.ts'
import { findChangedPolicies } from '../../shared/policy-sets.ts'
import { listNeededConnections } from '../allow/needed.ts'
import { namespacesWithPolicies } from '../evaluate/policies.ts'
import { createEvaluatorForObjects, readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { indexPolicyPlaces } from '../evaluate/policy-places.ts'
import { createVersionViews } from './allowed-peers.ts'
import { buildEndClasses, type NetworkVersion } from './ends.ts'
import { mergeRowsIntoEntries } from './entries.ts'
import { createGapFinder } from './gaps.ts'
import { listNewHooks, listUncomparedPolicies } from './not-compared.ts'
import { readNetworkPolicySet } from './policy-sets.ts'
import { findRemovedNamespaces, listKeptEnds } from './removed-namespaces.ts'
import { findChangedRows } from './rows.ts'
import { createInfluences } from './suspects.ts'
import { listWorkloadChanges } from './workload-changes.ts'

/**
 * Lists the connections that a change opens or closes, apart from the intended connections in `except`. Pods that the
 * policies treat alike are compared once, as a class. An added or removed workload gets a single entry.
 */
export function* diffConnections({ changes, except, ...compared }: Compared): Task<DiffDraft> {
  const versions = mapVersions(version => networkVersion(compared[version], except))
  const { objects, context } = compared.before
  const places = indexPolicyPlaces(
    objects,
    object => readNetworkPolicyObject(object, context),
    versions.before.evaluator.index,
  )
  const intendedConnections = listNeededConnections(except, context.cluster, places)
  const comparison = {
    ...versions,
    changes,
    influences: createInfluences(versions, changes),
    wanted: intendedConnections,
  }
  const podClasses = buildEndClasses(
    comparison,
    intendedConnections.flatMap(({ from, to }) => [from, to]),
  )
  const removedNamespaces = findRemovedNamespaces(versions)
  const classesInBothVersions = listKeptEnds(podClasses, removedNamespaces, versions)
  const views = createVersionViews(podClasses, versions)
  const { gapsOf, notes } = createGapFinder(versions.after.cluster.gaps)
  const portChanges = yield* findChangedRows(classesInBothVersions, comparison)
  const connections = [
    ...(yield* mergeRowsIntoEntries(portChanges, {
      ...comparison,
      kept: classesInBothVersions,
      views,
      gapsOf,
      removedNamespaces,
    })),
    ...(yield* flatMapTask(podClasses, podClass => listWorkloadChanges(podClass, views, changes))),
  ]
  return {
    connections,
    notCompared: [...listUncomparedPolicies(versions, changes), ...listNewHooks(compared.after.objects, changes)],
    notes: notes(),
    findChangedPolicies: () =>
      findChangedPolicies(
        mapVersions(version => compared[version].objects),
        () => readNetworkPolicySet,
      ),
  }
}

const networkVersion = ({ objects, context }: Compared['after'], requests: readonly Request[]): NetworkVersion => ({
  cluster: context.cluster,
  evaluator: createEvaluatorForObjects(objects, context, requests),
  namespaces: namespacesWithPolicies(objects),
})
