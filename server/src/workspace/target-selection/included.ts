/** A part of step 1: a test overlay that moves everything to another namespace must not hide the kustomization that it includes. */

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
 * Lists an included kustomization if it defines the query's service account or workload in the query's namespace, and no
 * target that includes it has any in that namespace. It then replaces the targets that include it.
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

/** The outermost included kustomizations that define a participant which the targets around them have moved away. */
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
        project.isTaken(inner.folder) && !inner.isComponent && mayWrite(inner, participant.namespace ?? '', project),
    )
  const { buildIncluded } = yield* snapshot.targets()
  const defining = (yield* mapTask(candidates, buildIncluded)).filter(inner =>
    findMatches(participant, inner).some(isInNamespace),
  )
  return defining.filter(inner => !defining.some(outer => outer !== inner && includes(outer, inner)))
}

const includes = (outer: Target, inner: Target): boolean =>
  outer.source === 'kustomization' && [...inner.files].every(path => outer.files.has(path))

/** Whether any input of a kustomization has the text of a namespace. */
const mayWrite = prefilter((kustomization: Kustomization, namespace: string, { filesFor, fileAt }: Project) =>
  listInputPaths(filesFor(kustomization)).some(path => fileAt(path)?.text().includes(namespace)),
)
