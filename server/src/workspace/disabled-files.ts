/** Finds the files that no cluster gets. */
import { runSync } from '../base/task.ts'
import { resolvePath } from './kustomize/kustomization.ts'
import type { Project } from './project.ts'
import type { Snapshot } from './snapshot.ts'
import { isEnabled, type Target } from './target.ts'

/**
 * For `snapshot.memo`. Returns whether a file is disabled: a kustomization leaves it out or names it only in a comment, or
 * it belongs to an unused component or application, and no other target applies it.
 */
export function createDisabledTest(snapshot: Snapshot): (uri: string) => boolean {
  const project = snapshot.project()
  const { built } = runSync(snapshot.targets())
  const readFiles = new Set(built.flatMap(({ files }) => [...files]))
  const usedFiles = new Set(built.filter(isEnabled).flatMap(target => listUsedFiles(target, project)))
  return uri => {
    const path = resolvePath(uri)
    return readFiles.has(path) && !usedFiles.has(path) && !project.charts.isOfChart(path)
  }
}

/** A target also reads its optional parts, to say what they would change. */
function listUsedFiles({ files, resources }: Target, project: Project): string[] {
  const listPaths = (isOptional: boolean) =>
    resources.flatMap(({ object, optional }) =>
      (optional !== undefined) === isOptional ? resolvePath(object.uri) : [],
    )
  const optionalFiles = new Set(listPaths(true))
  return [...listPaths(false), ...[...files].filter(path => !optionalFiles.has(path) && !project.isLeftOut(path))]
}
