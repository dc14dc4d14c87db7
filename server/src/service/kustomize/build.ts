import { changeAll, openBudget, STEPS_OF_A_CHANGE, sizeOf } from './budget.ts'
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
const DEEPEST = 50

/** Builds kustomizations without running kustomize, each only once. */
export function openBuilder(project: Project): (kustomization: Kustomization) => Build {
  const known = new Map<Kustomization, Build>()
  const canSpend = openBudget()

  function build(by: Kustomization, depth: number): Build {
    if (!known.has(by)) {
      // This is what a kustomization gets if it takes in itself.
      known.set(by, { resources: [] })
      known.set(by, addTo({ resources: [] }, by, depth))
    }
    return known.get(by) as Build
  }

  function take(path: string, depth: number): Build {
    const inner = project.kustomizationAt(path)
    if (inner) return build(inner, depth + 1)
    // Editors do not keep files without objects that matter, so only folders count as missing.
    return { resources: project.resourcesAt(path), missing: /\.(?:ya?ml|json)$/.test(path) ? undefined : titleOf(path) }
  }

  /** A component gets the resources that were taken in before it. */
  function addTo(before: Build, by: Kustomization, depth: number): Build {
    const tooLarge = { resources: before.resources, missing: `${titleOf(by.folder)} (too large to read)` }
    if (depth > DEEPEST || !canSpend(STEPS_OF_A_CHANGE + 5 * sizeOf(by.object.root))) return tooLarge
    const taken = [before, ...by.resources.map(path => take(path, depth))]
    const optional = project
      .optionalFor(by)
      .flatMap(path => take(path, depth).resources.map(one => ({ optional: path, ...one })))
    let all: Build = {
      resources: [...taken.flatMap(one => one.resources), ...optional, ...generatedBy(by)],
      hasVars: by.hasVars || taken.some(one => one.hasVars),
      missing: by.remote[0] ?? taken.find(one => one.missing !== undefined)?.missing,
    }
    for (const path of by.components) {
      const component = project.kustomizationAt(path)
      all = component ? addTo(all, component, depth + 1) : { ...all, missing: titleOf(path) }
    }
    const added = by.labels.reduce((sum, { added }) => sum + added.length, by.annotations.length)
    const stepsFor = ({ names, labels, prefixes, suffixes }: Resource) =>
      STEPS_OF_A_CHANGE +
      added +
      names.length +
      labels.length +
      (prefixes + suffixes + by.prefix + by.suffix).length / 10
    if (!all.resources.every(one => canSpend(stepsFor(one)))) return tooLarge
    const named = change(all.resources, by, BEFORE_NAMES).map(one => renamed(one, by))
    return { ...all, resources: change(named, by, AFTER_NAMES) }
  }

  function change(before: readonly Resource[], by: Kustomization, changes: Record<string, typeof patched>) {
    let resources = before
    for (const [key, apply] of Object.entries(changes)) {
      for (const patch of readPatches(by, key, project.documentsAt)) {
        const next = changeAll(resources, patch, canSpend, one => apply(one, patch, by.folder))
        if (!next) return resources.map(one => withUnknownChange(one, by.folder))
        resources = next
      }
    }
    return resources
  }

  return by => toOutput(build(by, 0), by.folder, canSpend)
}
