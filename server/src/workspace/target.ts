import type { TargetSummary } from '../api/target.ts'
import { memoizeByObject } from '../base/memoize.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { deployerKindOf } from './gitops/kinds.ts'
import type { Build, Resource } from './kustomize/resource.ts'
import type { Project } from './project.ts'
import type { SourceFile } from './source-file.ts'

/** Objects that are applied together. */
export interface Target extends Build {
  source: TargetSummary['source']
  /** Its name if the user gave it one. Otherwise its folder, or one file if those of a folder repeat objects. */
  path: string
  /** The paths of the files that it is built from. */
  files: ReadonlySet<string>
  /** What the build takes for granted for all of its objects. Each resource can have further assumptions. */
  assumptions: readonly string[]
  /** The objects in the strings of its objects, such as a policy in a ConfigMap. */
  embedded?: readonly KubernetesObject[]
  /** It is a component that nothing uses, or an application that the cluster next to it does not reach. */
  isDisabled?: boolean
  /** It is an entry point that applies itself, and so has all applications of its cluster. */
  isCluster?: boolean
  /** For an entry point, the tools that apply it: "Flux", "Argo CD". */
  tools?: readonly string[]
  /** Its optional parts that count as applied, because they contain the open file. */
  openParts?: readonly string[]
}

export const isEntryPoint = ({ source }: Target): boolean => source === 'entry point'

export const isEnabled = ({ isDisabled }: Target): boolean => !isDisabled

/**
 * The objects that are embedded in others. Charts are left out, because their values are not objects, and templates have
 * none yet.
 */
export const embeddedInFiles = (paths: Iterable<string>, { fileAt, charts }: Project): KubernetesObject[] =>
  [...paths].flatMap(path => (charts.isOfChart(path) ? [] : (fileAt(path) ?? []))).flatMap(listEmbeddedObjects)

const listEmbeddedObjects = memoizeByObject((file: SourceFile) => {
  const deployers = new Set(file.objects().flatMap(object => (deployerKindOf(object) ? object.outer : [])))
  return file.objects().filter(({ outer, outerPath }) => outerPath.length > 0 && !deployers.has(outer))
})

export const isApplied = ({ optional }: Resource, { openParts }: Target): boolean =>
  optional === undefined || openParts?.includes(optional) === true

/** The assumptions of a target and of these of its objects. Without `isRead`, those of all objects. */
export function collectAssumptions(target: Target, isRead = (_: KubernetesObject) => true): string[] {
  const ofObjects = target.resources.flatMap(resource =>
    resource.assumptions && isApplied(resource, target) && isRead(resource.object) ? resource.assumptions : [],
  )
  return [...new Set([...target.assumptions, ...ofObjects])]
}
