/** Orders the patches and transformers of one kustomization into stages, and runs a stage on its resources. */

import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Kustomization } from '../project/kustomization.ts'
import type { Project } from '../project/project.ts'
import type { Resource } from '../targets/resource.ts'
import { listImageChanges, withChangedImages } from './images.ts'
import { renameResource } from './names.ts'
import { applyPatch, applyPatchWithoutNameHistory } from './patches.ts'
import { type Patch, readPatches } from './read-patches.ts'
import { withReplicaCount } from './replicas.ts'
import { applyConfiguration, applyTransformer } from './transformers.ts'

/**
 * The order of changes in kustomize 5.7, api/internal/target. Names and labels are changed between `BEFORE_NAMES` and
 * `AFTER_NAMES`.
 */
const BEFORE_NAMES = {
  patchesStrategicMerge: applyPatch,
  patches: applyPatch,
  configurations: applyConfiguration,
  labels: applyConfiguration,
}
const AFTER_NAMES = { patchesJson6902: applyPatchWithoutNameHistory }
const AFTER_REPLACEMENTS = { transformers: applyTransformer }

/** A sequence of changes that apply to each resource independently. */
interface Stage {
  /** A step returns undefined to delete the resource. */
  steps: readonly ((resource: Resource) => Resource | undefined)[]
  /** Caches the result of all steps per input resource. */
  results: WeakMap<Resource, readonly Resource[]>
}

/**
 * The changes that a kustomization makes, in order. Replacements are not a stage, because they need all resources at
 * once.
 */
interface Changes {
  first: Stage
  replacements: readonly Patch[]
  last: Stage
  /**
   * The patches for which "target" is optional. kustomize fails if a patch without a target names an object that the
   * build lacks.
   */
  mergePatches: readonly Patch[]
  /** The path of the first unread patch without a target, which can change any object. */
  unreadPatch: string | undefined
}

/** The objects that each folder in "transformers" builds, by its path. */
export type BuiltTransformers = ReadonlyMap<string, readonly KubernetesObject[]>

/** Yields the patches in one field of a kustomization, followed by the patches that Flux or Argo CD appends. */
function* listPatches(kustomization: Kustomization, key: string, project: Project, built?: BuiltTransformers) {
  const sources = { ...project, builtAt: (path: string) => built?.get(path) }
  if (project.kustomizationAt(kustomization.folder)) yield* readPatches(kustomization, key, sources)
  if (kustomization.edit && key === 'patches')
    yield* readPatches(kustomization.edit, key, project, kustomization.edit.patches)
}

/**
 * Turns a kustomization's patches and renamings into steps in kustomize's order. They form two stages, because
 * replacements run between them and need all resources at once.
 */
export function readKustomizationChanges(
  kustomization: Kustomization,
  project: Project,
  transformers: BuiltTransformers,
): Changes {
  const listPatchSteps = (appliersByField: Record<string, typeof applyPatch>): PatchStep[] =>
    Object.entries(appliersByField).flatMap(([key, apply]) => {
      const patches = listPatches(kustomization, key, project, key === 'transformers' ? transformers : undefined)
      return Array.from(patches, patch => ({ patch, apply }))
    })
  const patchSteps = {
    beforeNames: listPatchSteps(BEFORE_NAMES),
    afterNames: listPatchSteps(AFTER_NAMES),
    afterReplacements: listPatchSteps(AFTER_REPLACEMENTS),
  }
  const patches = Object.values(patchSteps).flatMap(steps => steps.map(({ patch }) => patch))
  return {
    ...createStages(kustomization, patchSteps),
    replacements: [...listPatches(kustomization, 'replacements', project)],
    mergePatches: ['patchesStrategicMerge', 'patches'].flatMap(key => [...listPatches(kustomization, key, project)]),
    unreadPatch: patches.find(({ item, unreadPath }) => !item.given('target') && unreadPath !== undefined)?.unreadPath,
  }
}

interface PatchStep {
  patch: Patch
  apply: typeof applyPatch
}

/** Stages are cached across edits. They are created without the project, so that their steps do not keep it alive. */
function createStages(
  kustomization: Kustomization,
  patchSteps: Record<'beforeNames' | 'afterNames' | 'afterReplacements', readonly PatchStep[]>,
): Pick<Changes, 'first' | 'last'> {
  const toStep =
    ({ patch, apply }: PatchStep) =>
    (resource: Resource) =>
      apply(resource, patch, kustomization.folder)
  const images = listImageChanges(kustomization)
  const stepsBeforeReplacements = [
    ...patchSteps.beforeNames.map(toStep),
    (resource: Resource) => renameResource(resource, kustomization),
    ...patchSteps.afterNames.map(toStep),
    (resource: Resource) => withReplicaCount(resource, kustomization),
    (resource: Resource) => withChangedImages(resource, images),
  ]
  return {
    first: { steps: stepsBeforeReplacements, results: new WeakMap() },
    last: { steps: patchSteps.afterReplacements.map(toStep), results: new WeakMap() },
  }
}

export function* runStage({ steps, results }: Stage, resources: readonly Resource[]): Task<readonly Resource[]> {
  if (steps.length === 0) return resources
  for (const resource of resources) {
    if (results.has(resource)) continue
    const changed = steps.reduce<Resource | undefined>((before, apply) => before && apply(before), resource)
    results.set(resource, changed ? [changed] : [])
    yield
  }
  return resources.flatMap(resource => results.get(resource) ?? [])
}
