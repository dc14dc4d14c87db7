import { type Kustomization, titleOf } from './kustomization.ts'
import { renamed, withReferences } from './names.ts'
import { patched, readPatches } from './patches.ts'
import type { Project } from './project.ts'
import { type Resource, withUnknownChange } from './resource.ts'
import { replaced, transformed } from './transformers.ts'

/** What `kubectl kustomize` prints for a folder, as far as the files show it. */
export interface Build {
  resources: readonly Resource[]
  /** A URL, chart or folder that adds more resources, which are not known. */
  missing?: string | undefined
}

/** In the order of kustomize 5.7, api/internal/target. Names and labels change between these two. */
const BEFORE_NAMES = { patchesStrategicMerge: patched, patches: patched }
const AFTER_NAMES = { patchesJson6902: patched, replacements: replaced, transformers: transformed }

/**
 * Each level of kustomizations can double the objects. After this many steps, where one is a small change of one object,
 * or below this depth, the resources of a kustomization count as missing.
 */
const MOST = { steps: 2_000_000, depth: 50 }
const STEPS_OF_A_LEVEL = 40

/** Builds kustomizations without running kustomize, each only once. */
export function openBuilder(project: Project): (kustomization: Kustomization) => Build {
  const known = new Map<Kustomization, Build>()
  let steps = 0
  const canSpend = (more: number): boolean => {
    steps += more
    return steps <= MOST.steps
  }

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
    if (depth > MOST.depth || !canSpend(1 + by.resources.length + by.components.length)) return tooLarge
    const taken = [before, ...by.resources.map(path => take(path, depth))]
    const optional = project
      .optionalFor(by)
      .flatMap(path => take(path, depth).resources.map(one => ({ optional: path, ...one })))
    let all: Build = {
      resources: [...taken.flatMap(one => one.resources), ...optional],
      missing: by.remote[0] ?? taken.find(one => one.missing !== undefined)?.missing,
    }
    for (const path of by.components) {
      const component = project.kustomizationAt(path)
      all = component ? addTo(all, component, depth + 1) : { ...all, missing: titleOf(path) }
    }
    const labels = by.labels.reduce((sum, { added }) => sum + added.length, 0)
    if (!canSpend(all.resources.length * (STEPS_OF_A_LEVEL + labels))) return tooLarge
    const named = change(all.resources, by, BEFORE_NAMES).map(one => renamed(one, by))
    return { ...all, resources: withReferences(change(named, by, AFTER_NAMES)) }
  }

  function change(before: readonly Resource[], by: Kustomization, changes: Record<string, typeof patched>) {
    let resources = before
    for (const [key, apply] of Object.entries(changes)) {
      for (const patch of readPatches(by, key, project.documentsAt)) {
        const size = patch.root ? patch.root.end - patch.root.start : 0
        if (!canSpend(resources.length * (1 + size / 100)))
          return resources.map(one => withUnknownChange(one, by.folder))
        resources = resources.map(one => apply(one, patch, by.folder)).filter(one => one !== undefined)
      }
    }
    return resources
  }

  return by => build(by, 0)
}
