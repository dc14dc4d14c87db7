/** The entry point of `diff` for network policies: lists the connections that a change opens and closes. */

import type { ConnectionChange } from '../../../api/diff.ts'
import type { Request } from '../../../api/request.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { mapVersions, VERSIONS } from '../../../objects/changes.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../contract/diff.ts'
import { findChangedPolicies } from '../../shared/policy-sets.ts'
import { listNeededConnections } from '../allow/needed.ts'
import { isTunneled, throughTunnel } from '../evaluate/ambient-mesh.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { namespacesWithPolicies } from '../evaluate/policies.ts'
import { createEvaluatorForObjects, readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { indexPolicyPlaces } from '../evaluate/policy-places.ts'
import { withStoredTypes } from '../model/stored-types.ts'
import { createVersionViews } from './allowed-peers.ts'
import { buildEndClasses, type EndClass, listPoliciesOfBothVersions, type NetworkVersion } from './ends.ts'
import { type EntryContext, mergeRowsIntoEntries } from './entries.ts'
import { createGapFinder } from './gaps.ts'
import { listMeshChanges } from './istio/changes.ts'
import { listNewHooks, listUncomparedPolicies } from './not-compared.ts'
import { readNetworkPolicySet } from './policy-sets.ts'
import { findRemovedNamespaces, listKeptEnds } from './removed-namespaces.ts'
import { findChangedRows } from './rows.ts'
import { createStandIns } from './stand-in-ports.ts'
import { findUpdateRows, keepsStoredTypes } from './stored-types.ts'
import { createInfluences } from './suspects.ts'
import { listWorkloadChanges } from './workload-changes.ts'

/**
 * Lists the connections that a change opens or closes, apart from the intended connections in `except`. Pods that the
 * policies treat alike are compared once, as a class. An added or removed workload gets a single entry.
 */
export function* diffConnections(compared: Compared): Task<DiffDraft> {
  const { changes, except, findVersionWithout } = compared
  const versions = mapVersions(version => networkVersion(compared[version], except))
  const { before } = compared
  const places = indexPolicyPlaces(
    before.objects,
    object => readNetworkPolicyObject(object, before.context),
    versions.before.evaluator.index,
  )
  const intendedConnections = listNeededConnections(except, before.context.cluster, places)
  const standIns = createStandIns(listPoliciesOfBothVersions(versions), [
    ...VERSIONS.flatMap(version => versions[version].cluster.workloads.flatMap(({ ports }) => ports)),
    ...intendedConnections.flatMap(({ ports }) => ports),
  ])
  const comparison = {
    standIns,
    ...versions,
    changes,
    influences: createInfluences(versions, changes),
    wanted: intendedConnections,
  }
  const podClasses = buildEndClasses(
    comparison,
    intendedConnections.flatMap(({ from, to }) => [from, to]),
    standIns,
  )
  const removedNamespaces = findRemovedNamespaces(versions)
  const classesInBothVersions = listKeptEnds(podClasses, removedNamespaces, versions)
  const views = createVersionViews(podClasses, comparison)
  const { gapsOf, notes } = createGapFinder(versions.after.cluster.gaps)
  const context = { ...comparison, kept: classesInBothVersions, views, gapsOf, removedNamespaces, findVersionWithout }
  const updateEntries = yield* listUpdateEntries(compared, podClasses, context)
  const connections = [
    ...(yield* mergeRowsIntoEntries(yield* findChangedRows(context.kept, context), context)),
    ...updateEntries,
    ...(yield* flatMapTask(podClasses, podClass => listWorkloadChanges(podClass, views, changes))),
  ]
  return {
    connections,
    notCompared: [
      ...listUncomparedPolicies(versions, changes),
      ...listMeshChanges(
        mapVersions(version => versions[version].cluster),
        changes,
      ),
      ...listNewHooks(compared.after.objects, changes),
    ],
    notes: notes(),
    findChangedPolicies: () => [
      ...findChangedPolicies(
        mapVersions(version => compared[version].objects),
        () => readNetworkPolicySet,
      ),
      // Rules that only move between policies are equal as sets, but an update can still change connections.
      ...updateEntries.map(({ causes: [{ version, object }] }) => ({ version, object, rules: [] })),
    ],
  }
}

/** Compares the versions again, with the policyTypes that an update keeps. */
function* listUpdateEntries(
  { after, changes, except }: Compared,
  ends: readonly EndClass[],
  context: EntryContext,
): Task<EntryDraft<ConnectionChange>[]> {
  if (!after.objects.some(object => keepsStoredTypes(object, changes))) return []
  const evaluator = createEvaluatorForObjects(after.objects, after.context, except, object => {
    const policy = readNetworkPolicyObject(object, after.context)
    const stored = keepsStoredTypes(object, changes) && changes.counterpart('after', object)
    return stored ? withStoredTypes(policy, stored) : policy
  })
  const update = { ...context, after: { ...context.after, evaluator: withTunnel(evaluator) }, isUpdate: true }
  const rows = yield* findUpdateRows(context.kept, update, context)
  return yield* mergeRowsIntoEntries(rows, { ...update, views: createVersionViews(ends, update) })
}

const networkVersion = ({ objects, context }: Compared['after'], requests: readonly Request[]): NetworkVersion => ({
  cluster: context.cluster,
  evaluator: withTunnel(createEvaluatorForObjects(objects, context, requests)),
  namespaces: namespacesWithPolicies(objects),
})

/** Makes `side` decide the application's ports instead of the tunnel's, if both pods are in the ambient mesh. */
const withTunnel = (evaluator: Evaluator): Evaluator => ({
  ...evaluator,
  side(side, from, to) {
    const decision = evaluator.side(side, from, to)
    return isTunneled(from, to) ? throughTunnel(decision) : decision
  },
})
