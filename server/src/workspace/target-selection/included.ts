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
 * Replaces overlays with their base if only the base matches the query. For example, the query names the service
 * account shop/web, the base defines it, and the overlays that include the base move everything out of the namespace
 * shop.
 */
export function* withIncludedKustomizations(
  snapshot: Snapshot,
  builtTargets: readonly Target[],
  { participants }: Query,
): Task<readonly Target[]> {
  let targets = builtTargets
  for (const participant of participants.filter(participant => isAccountOrPods(participant) && participant.namespace)) {
    const hiddenBases = yield* findHiddenKustomizations(snapshot, targets, participant)
    const isReplaced = (target: Target) => hiddenBases.some(base => includes(target, base))
    if (hiddenBases.length > 0) targets = [...targets.filter(target => !isReplaced(target)), ...hiddenBases]
  }
  return targets
}

/**
 * Finds the outermost bases that define a service account or pod in the queried namespace, while the overlays that
 * include them move it elsewhere.
 */
function* findHiddenKustomizations(
  snapshot: Snapshot,
  builtTargets: readonly Target[],
  participant: Participant,
): Task<Target[]> {
  const project = snapshot.project()
  // A binding's subject (`isBound`) and a Service (`selector`) only refer to accounts and pods, and do not define them.
  const isInNamespace = ({ namespace, isBound, selector }: DeclaredParticipant) =>
    namespace === participant.namespace && !isBound && !selector
  const enabledTargets = builtTargets.filter(isEnabled)
  const targetsToKeep = enabledTargets.filter(
    target => isEntryPoint(target) || listDeclaredParticipants(target).some(isInNamespace),
  )
  const overlays = enabledTargets.filter(target => target.source === 'kustomization' && !targetsToKeep.includes(target))
  const paths = new Set(overlays.flatMap(({ files }) => [...files].filter(isKustomization)))
  const candidates = [...paths]
    .filter(path => !targetsToKeep.some(({ files }) => files.has(path)))
    .flatMap(path => project.kustomizationAt(resolvePath(path, '..')) ?? [])
    .filter(
      base =>
        project.isIncluded(base.folder) &&
        !base.isComponent &&
        mentionsNamespace(base, participant.namespace ?? '', project),
    )
  const { buildIncluded } = yield* snapshot.targets()
  const definingBases = (yield* mapTask(candidates, buildIncluded)).filter(base =>
    findMatches(participant, base).some(isInNamespace),
  )
  return definingBases.filter(base => !definingBases.some(otherBase => otherBase !== base && includes(otherBase, base)))
}

const includes = (outer: Target, inner: Target): boolean =>
  outer.source === 'kustomization' && [...inner.files].every(path => outer.files.has(path))

/** Checks whether the namespace appears in the text of any input of a kustomization. */
const mentionsNamespace = prefilter((kustomization: Kustomization, namespace: string, { filesFor, fileAt }: Project) =>
  listInputPaths(filesFor(kustomization)).some(path => fileAt(path)?.text().includes(namespace)),
)
