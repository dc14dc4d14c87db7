/** Finds the files that no cluster gets. */
import { runSync } from '../base/task.ts'
import { type Deployment, isSwitchedOn } from './deployment.ts'
import { resolvePath } from './kustomize/kustomization.ts'
import type { Project } from './project.ts'
import type { Snapshot } from './snapshot.ts'

/**
 * For `snapshot.memo`. Returns whether a file is switched off: a kustomization leaves it out or names it only in a comment, or
 * it belongs to an unused component or application, and no other deployment applies it.
 */
export function createSwitchedOffTest(snapshot: Snapshot): (uri: string) => boolean {
  const project = snapshot.project()
  const { built } = runSync(snapshot.deployments())
  const readFiles = new Set(built.flatMap(({ files }) => [...files]))
  const usedFiles = new Set(built.filter(isSwitchedOn).flatMap(deployment => listUsedFiles(deployment, project)))
  return uri => {
    const path = resolvePath(uri)
    return readFiles.has(path) && !usedFiles.has(path) && !project.charts.isOfChart(path)
  }
}

/** A deployment also reads its optional parts, to say what they would change. */
function listUsedFiles({ files, resources }: Deployment, project: Project): string[] {
  const listPaths = (isOptional: boolean) =>
    resources.flatMap(({ object, optional }) =>
      (optional !== undefined) === isOptional ? resolvePath(object.uri) : [],
    )
  const optionalFiles = new Set(listPaths(true))
  return [...listPaths(false), ...[...files].filter(path => !optionalFiles.has(path) && !project.isLeftOut(path))]
}
