/**
 * Builds kustomizations like kustomize, without running it. What it cannot follow is a gap: `gaps` of the build, or
 * `changedBy` of an object. Each step keeps its result for each resource, so after an edit only the edited objects are new.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import { withGenerated } from './generators.ts'
import { type Kustomization, pathOf, titleOf } from './kustomization.ts'
import { renamed } from './names.ts'
import { toOutput } from './output.ts'
import { patched, patchedSilently, readPatches } from './patches.ts'
import type { Project } from './project.ts'
import { type Build, gapsOfUnread, objectsFrom, type Resource, withUnknownChange } from './resource.ts'
import { configured, replaced, transformed } from './transformers.ts'

/** In the order of kustomize 5.7, api/internal/target. Names and labels change between these two. */
const BEFORE_NAMES = {
  patchesStrategicMerge: patched,
  patches: patched,
  configurations: configured,
  labels: configured,
}
const AFTER_NAMES = { patchesJson6902: patchedSilently, replacements: replaced, transformers: transformed }

/** The changes that a kustomization makes to each resource, in order. undefined deletes the resource. */
interface Changes {
  steps: readonly ((resource: Resource) => Resource | undefined)[]
  hasUnreadPatch: boolean
}

function* patchesOf(by: Kustomization, key: string, project: Project) {
  if (project.kustomizationAt(by.folder)) yield* readPatches(by, key, project)
  if (by.edit && key === 'patches') yield* readPatches(by.edit, key, project, by.edit.patches)
}

function readChanges(by: Kustomization, project: Project): Changes {
  let hasUnreadPatch = false
  const stepsOf = (changes: Record<string, typeof patched>) =>
    Object.entries(changes).flatMap(([key, apply]) =>
      Array.from(patchesOf(by, key, project), patch => {
        hasUnreadPatch ||= patch.isUnread === true && !patch.item.given('target')
        return (resource: Resource) => apply(resource, patch, by.folder)
      }),
    )
  const steps = [...stepsOf(BEFORE_NAMES), (resource: Resource) => renamed(resource, by), ...stepsOf(AFTER_NAMES)]
  return { steps, hasUnreadPatch }
}

/** The result of all changes for a resource, once it is known. */
const resultsOf = memoizeByObject((_: Changes) => new WeakMap<Resource, readonly Resource[]>())
const optionalIn = memoizeByObject((resource: Resource) => ({ last: resource }))

function asOptional(resource: Resource, optional: string): Resource {
  const known = optionalIn(resource)
  if (known.last.optional !== (resource.optional ?? optional)) known.last = { optional, ...resource }
  return known.last
}

const missingAt = (path: string): Gap => ({ ...objectsFrom(titleOf(path)), missing: path })

/** kustomize rejects such a file, and what error recovery makes of it is a guess. */
function syntaxErrorOf({ folder, object }: Kustomization, project: Project): Gap | undefined {
  const [problem] = project.kustomizationAt(folder) && !object.document.template ? object.document.problems : []
  if (!problem) return undefined
  const place = `${titleOf(pathOf(object.uri))}:${object.toRange(problem).start.line + 1}`
  return { ...objectsFrom(`${place}, which is invalid YAML (${problem.message})`), isError: true, isClusterWide: true }
}

const lacking = (build: Build, source: string): Build => ({ ...build, gaps: [...build.gaps, objectsFrom(source)] })

const distinct = (gaps: readonly Gap[]): Gap[] => [
  ...new Map(gaps.map(gap => [`${gap.namespace} ${gap.reason}`, gap])).values(),
]

/** Builds each kustomization only once. */
export function createBuilder(project: Project, reuse: Reuse): (overlay: Kustomization) => Task<Build> {
  const known = new Map<Kustomization, Build>()
  let room: number = INPUT_LIMITS.builtObjects

  function* build(by: Kustomization, parents: readonly string[]): Task<Build> {
    const built = known.get(by) ?? (yield* addTo({ resources: [], gaps: [] }, by, parents))
    known.set(by, built)
    return built
  }

  function* take(path: string, parents: readonly string[]): Task<Build> {
    const inner = project.kustomizationAt(path)
    if (inner) return yield* build(inner, parents)
    const gaps = project.has(path) ? gapsOfUnread(project.fileAt(path)) : [missingAt(path)]
    return { resources: project.resourcesAt(path), gaps }
  }

  /** A component gets the resources that were taken in before it. */
  function* addTo(before: Build, by: Kustomization, parents: readonly string[]): Task<Build> {
    // kustomize fails for a kustomization that takes in itself.
    if (parents.includes(by.folder)) return lacking(before, `${titleOf(by.folder)} (which takes in itself)`)
    const error = syntaxErrorOf(by, project)
    if (error) return { ...before, gaps: [...before.gaps, error] }
    const tooLarge = lacking(before, `${titleOf(by.folder)} (too large to build)`)
    if (parents.length > INPUT_LIMITS.kustomizationDepth || --room < 0) return tooLarge
    const way = [...parents, by.folder]
    const taken = [before, ...(yield* mapTask(by.resources, path => take(path, way)))]
    const optional = yield* mapTask(project.optionalFor(by), function* (path) {
      return (yield* take(path, way)).resources.map(one => asOptional(one, path))
    })
    room -= [...taken.map(one => one.resources), ...optional].reduce((sum, { length }) => sum + length, 0)
    if (room < 0) return tooLarge
    let all: Build = {
      resources: withGenerated([...taken.flatMap(one => one.resources), ...optional.flat()], by, project.fileAt),
      hasVars: by.hasVars || taken.some(one => one.hasVars),
      gaps: distinct([...by.remote, ...taken.flatMap(one => one.gaps)]),
      unreadPatchIn: taken.find(one => one.unreadPatchIn !== undefined)?.unreadPatchIn,
    }
    for (const path of by.components) {
      const component = project.kustomizationAt(path)
      all = component ? yield* addTo(all, component, way) : { ...all, gaps: [...all.gaps, missingAt(path)] }
    }
    return yield* change(all, by)
  }

  function* change(before: Build, by: Kustomization): Task<Build> {
    const inputs = [by, ...by.patches.flatMap(project.documentsAt)]
    const changes = (by.edit?.reuse ?? reuse)(`changes ${by.folder}`, inputs, () => readChanges(by, project))
    const results = resultsOf(changes)
    for (const resource of before.resources) {
      if (results.has(resource)) continue
      const changed = changes.steps.reduce<Resource | undefined>((one, apply) => one && apply(one), resource)
      results.set(resource, changed ? [changed] : [])
      yield
    }
    const resources = before.resources.flatMap(one => results.get(one) ?? [])
    const namespace = isDns1123Label(by.namespace) ? by.namespace : undefined
    const gaps = by.namespace === '' ? before.gaps : before.gaps.map(gap => ({ ...gap, namespace }))
    return { ...before, resources, gaps, ...(changes.hasUnreadPatch && { unreadPatchIn: by.folder }) }
  }

  return function* (overlay) {
    const { unreadPatchIn, ...built } = toOutput(
      yield* build(overlay, []),
      overlay.folder,
      overlay.edit?.reuse ?? reuse,
    )
    if (unreadPatchIn === undefined) return built
    return { ...built, resources: built.resources.map(one => withUnknownChange(one, unreadPatchIn)) }
  }
}
