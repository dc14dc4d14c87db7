/**
 * Part of step 1: prevents a test overlay that moves everything to another namespace from hiding the kustomization that
 * it includes.
 */

import type { Participant } from '../../analyzers/reads.ts'
import { prefilter } from '../../base/prefilter.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { isKustomization, type Kustomization, resolvePath } from '../kustomize/kustomization.ts'
import { listInputPaths, type Project } from '../project.ts'
import type { Snapshot } from '../snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import { type DeclaredParticipant, findMatches, listDeclaredParticipants } from './participants.ts'
import { isAccountOrPods, type Query } from './query.ts'

/**
 * Lists an included kustomization as its own target if it defines the query's service account or workload in the
 * query's namespace, and no including target has an account or workload there. It then replaces the including targets.
 */
export function* withIncludedKustomizations(
  snapshot: Snapshot,
  built: readonly Target[],
  { participants }: Query,
): Task<readonly Target[]> {
  let listed = built
  for (const participant of participants.filter(participant => isAccountOrPods(participant) && participant.namespace)) {
    const uncovered = yield* findHiddenKustomizations(snapshot, listed, participant)
    const isReplaced = (target: Target) => uncovered.some(inner => includes(target, inner))
    if (uncovered.length > 0) listed = [...listed.filter(target => !isReplaced(target)), ...uncovered]
  }
  return listed
}

/**
 * Finds the outermost included kustomizations that define a participant that the including overlays move to another
 * namespace.
 */
function* findHiddenKustomizations(
  snapshot: Snapshot,
  built: readonly Target[],
  participant: Participant,
): Task<Target[]> {
  const project = snapshot.project()
  const isInNamespace = ({ namespace, isBound, selector }: DeclaredParticipant) =>
    namespace === participant.namespace && !isBound && !selector
  const enabled = built.filter(isEnabled)
  const keeping = enabled.filter(target => isEntryPoint(target) || listDeclaredParticipants(target).some(isInNamespace))
  const overlays = enabled.filter(target => target.source === 'kustomization' && !keeping.includes(target))
  const paths = new Set(overlays.flatMap(({ files }) => [...files].filter(isKustomization)))
  const candidates = [...paths]
    .filter(path => !keeping.some(({ files }) => files.has(path)))
    .flatMap(path => project.kustomizationAt(resolvePath(path, '..')) ?? [])
    .filter(
      inner =>
        project.isTaken(inner.folder) &&
        !inner.isComponent &&
        mentionsNamespace(inner, participant.namespace ?? '', project),
    )
  const { buildIncluded } = yield* snapshot.targets()
  const defining = (yield* mapTask(candidates, buildIncluded)).filter(inner =>
    findMatches(participant, inner).some(isInNamespace),
  )
  return defining.filter(inner => !defining.some(outer => outer !== inner && includes(outer, inner)))
}

const includes = (outer: Target, inner: Target): boolean =>
  outer.source === 'kustomization' && [...inner.files].every(path => outer.files.has(path))

/** Checks whether the namespace appears in the text of any input of a kustomization. */
const mentionsNamespace = prefilter((kustomization: Kustomization, namespace: string, { filesFor, fileAt }: Project) =>
  listInputPaths(filesFor(kustomization)).some(path => fileAt(path)?.text().includes(namespace)),
)
