import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { sizeOf } from '../../yaml/size.ts'
import { changeAll, createBudget, STEPS_OF_A_CHANGE } from './budget.ts'
import { type Kustomization, titleOf } from './kustomization.ts'
import { renamed } from './names.ts'
import { generatedBy, toOutput } from './output.ts'
import { patched, patchedSilently, readPatches } from './patches.ts'
import type { Project } from './project.ts'
import { type Build, type Resource, withUnknownChange } from './resource.ts'
import { configured, replaced, transformed } from './transformers.ts'

/** In the order of kustomize 5.7, api/internal/target. Names and labels change between these two. */
const BEFORE_NAMES = {
  patchesStrategicMerge: patched,
  patches: patched,
  configurations: configured,
  labels: configured,
}
const AFTER_NAMES = { patchesJson6902: patchedSilently, replacements: replaced, transformers: transformed }

/** Below this depth, or if there is no time left, the resources of a kustomization count as missing. */
const MAX_DEPTH = 50

/**
 * Builds kustomizations without running kustomize, each only once. For answers, a patch that was not read can change
 * any object. For problems it does not, so that a file has its errors also if it is checked alone.
 */
export function createBuilder(
  project: Project,
  purpose: 'answers' | 'problems',
): (kustomization: Kustomization) => Task<Build> {
  const known = new Map<Kustomization, Build>()
  const canSpend = createBudget()

  function* build(by: Kustomization, depth: number): Task<Build> {
    if (!known.has(by)) {
      // This is what a kustomization gets if it takes in itself.
      known.set(by, { resources: [] })
      known.set(by, yield* addTo({ resources: [] }, by, depth))
    }
    return known.get(by) as Build
  }

  function* take(path: string, depth: number): Task<Build> {
    const inner = project.kustomizationAt(path)
    if (inner) return yield* build(inner, depth + 1)
    const isMissing = project.documentsAt(path).length === 0
    return { resources: project.resourcesAt(path), missing: isMissing ? titleOf(path) : undefined }
  }

  /** A component gets the resources that were taken in before it. */
  function* addTo(before: Build, by: Kustomization, depth: number): Task<Build> {
    const tooLarge = { resources: before.resources, missing: `${titleOf(by.folder)} (too large to read)` }
    if (depth > MAX_DEPTH || !canSpend(STEPS_OF_A_CHANGE + 5 * sizeOf(by.object.root))) return tooLarge
    const taken = [before, ...(yield* mapTask(by.resources, path => take(path, depth)))]
    const optional: Resource[] = []
    for (const path of project.optionalFor(by))
      for (const one of (yield* take(path, depth)).resources) optional.push({ optional: path, ...one })
    let all: Build = {
      resources: [...taken.flatMap(one => one.resources), ...optional, ...generatedBy(by)],
      hasVars: by.hasVars || taken.some(one => one.hasVars),
      missing: by.remote[0] ?? taken.find(one => one.missing !== undefined)?.missing,
    }
    for (const path of by.components) {
      const component = project.kustomizationAt(path)
      all = component ? yield* addTo(all, component, depth + 1) : { ...all, missing: titleOf(path) }
    }
    const added = by.labels.reduce((sum, { added }) => sum + added.length, by.annotations.length)
    const stepsFor = ({ names, labels, prefixes, suffixes }: Resource) =>
      STEPS_OF_A_CHANGE +
      added +
      names.length +
      labels.length +
      (prefixes + suffixes + by.prefix + by.suffix).length / 10
    if (!all.resources.every(one => canSpend(stepsFor(one)))) return tooLarge
    const named = yield* flatMapTask(yield* change(all.resources, by, BEFORE_NAMES), one => [renamed(one, by)])
    return { ...all, resources: yield* change(named, by, AFTER_NAMES) }
  }

  function* change(
    before: readonly Resource[],
    by: Kustomization,
    changes: Record<string, typeof patched>,
  ): Task<readonly Resource[]> {
    let resources = before
    for (const [key, apply] of Object.entries(changes)) {
      for (const patch of readPatches(by, key, project.documentsAt)) {
        const isOpen = purpose === 'answers' && patch.isUnread && !patch.item.given('target')
        const next = !isOpen && changeAll(resources, patch, canSpend, one => apply(one, patch, by.folder))
        if (!next) return resources.map(one => withUnknownChange(one, by.folder))
        resources = next
        yield
      }
    }
    return resources
  }

  return function* (by) {
    return toOutput(yield* build(by, 0), by.folder, canSpend)
  }
}
