/** A part of step 1: a test overlay that moves everything to another namespace must not hide the kustomization that it includes. */

import type { Subject } from '../../analyzers/reads.ts'
import { prefilter } from '../../base/prefilter.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { type Deployment, isEntryPoint, isSwitchedOn } from '../deployment.ts'
import { isKustomization, type Kustomization, resolvePath } from '../kustomize/kustomization.ts'
import { listInputPaths, type Project } from '../project.ts'
import type { Snapshot } from '../snapshot.ts'
import { isProgram, type Query } from './query.ts'
import { type DeclaredSubject, findMatches, listDeclaredSubjects } from './subjects.ts'

/**
 * Lists an included kustomization if it defines the query's service account or workload in the query's namespace, and no
 * deployment that includes it has any in that namespace. It then replaces the deployments that include it.
 */
export function* withIncludedKustomizations(
  snapshot: Snapshot,
  built: readonly Deployment[],
  { subjects }: Query,
): Task<readonly Deployment[]> {
  let listed = built
  for (const subject of subjects.filter(subject => isProgram(subject) && subject.namespace)) {
    const uncovered = yield* findHiddenKustomizations(snapshot, listed, subject)
    const isReplaced = (deployment: Deployment) => uncovered.some(inner => includes(deployment, inner))
    if (uncovered.length > 0) listed = [...listed.filter(deployment => !isReplaced(deployment)), ...uncovered]
  }
  return listed
}

/** The outermost included kustomizations that define a subject which the deployments around them have moved away. */
function* findHiddenKustomizations(
  snapshot: Snapshot,
  built: readonly Deployment[],
  subject: Subject,
): Task<Deployment[]> {
  const project = snapshot.project()
  const isInNamespace = ({ namespace, isBound, selector }: DeclaredSubject) =>
    namespace === subject.namespace && !isBound && !selector
  const enabled = built.filter(isSwitchedOn)
  const keeping = enabled.filter(
    deployment => isEntryPoint(deployment) || listDeclaredSubjects(deployment).some(isInNamespace),
  )
  const overlays = enabled.filter(deployment => deployment.source === 'kustomization' && !keeping.includes(deployment))
  const paths = new Set(overlays.flatMap(({ files }) => [...files].filter(isKustomization)))
  const candidates = [...paths]
    .filter(path => !keeping.some(({ files }) => files.has(path)))
    .flatMap(path => project.kustomizationAt(resolvePath(path, '..')) ?? [])
    .filter(
      inner => project.isTaken(inner.folder) && !inner.isComponent && mayWrite(inner, subject.namespace ?? '', project),
    )
  const { buildIncluded } = yield* snapshot.deployments()
  const defining = (yield* mapTask(candidates, buildIncluded)).filter(inner =>
    findMatches(subject, inner).some(isInNamespace),
  )
  return defining.filter(inner => !defining.some(outer => outer !== inner && includes(outer, inner)))
}

const includes = (outer: Deployment, inner: Deployment): boolean =>
  outer.source === 'kustomization' && [...inner.files].every(path => outer.files.has(path))

/** Whether any input of a kustomization has the text of a namespace. */
const mayWrite = prefilter((kustomization: Kustomization, namespace: string, { filesFor, fileAt }: Project) =>
  listInputPaths(filesFor(kustomization)).some(path => fileAt(path)?.text().includes(namespace)),
)
