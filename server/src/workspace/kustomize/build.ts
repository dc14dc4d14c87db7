/**
 * Builds kustomizations like kustomize, without running it. What it cannot follow is a gap: `gaps` of the build, or
 * `changedBy` of an object. Each step keeps its result for each resource, so after an edit only the edited objects are new.
 */

import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import { isDns1123Label } from '../../kubernetes/names.ts'
import { identifyInCluster } from '../choice/alternatives.ts'
import { keyOfSource } from '../downloads.ts'
import { fieldInputs } from '../gap-inputs.ts'
import type { Project } from '../project.ts'
import { withGeneratedResources } from './generators.ts'
import { inflateCharts } from './helm-charts.ts'
import { formatFolderTitle, type Kustomization, PATCHES, resolvePath } from './kustomization.ts'
import { renameResource } from './names.ts'
import { finishBuild } from './output.ts'
import {
  applyPatch,
  applyPatchSilently,
  findMissingPatchTarget,
  type Patch,
  readPatches,
  withWordsAsStrings,
} from './patches.ts'
import { applyReplacements } from './replacements.ts'
import {
  type Build,
  createGapForSource,
  gapsOfUnread,
  type Resource,
  readObjectName,
  withRoot,
  withUnknownChange,
} from './resource.ts'
import { applyConfiguration, applyTransformer } from './transformers.ts'

/** In the order of kustomize 5.7, api/internal/target. Names and labels change between these two. */
const BEFORE_NAMES = {
  patchesStrategicMerge: applyPatch,
  patches: applyPatch,
  configurations: applyConfiguration,
  labels: applyConfiguration,
}
const AFTER_NAMES = { patchesJson6902: applyPatchSilently }
const AFTER_REPLACEMENTS = { transformers: applyTransformer }

/** Changes of one resource at a time. */
interface Stage {
  /** undefined deletes the resource. */
  steps: readonly ((resource: Resource) => Resource | undefined)[]
  /** The result of all steps for a resource, once it is known. */
  results: WeakMap<Resource, readonly Resource[]>
}

/** The changes that a kustomization makes, in order. A replacement needs all resources. */
interface Changes {
  first: Stage
  replacements: readonly Patch[]
  last: Stage
  /** Those that must find their object by its name. */
  mergePatches: readonly Patch[]
  hasUnreadPatch: boolean
}

function* patchesOf(by: Kustomization, key: string, project: Project) {
  if (project.kustomizationAt(by.folder)) yield* readPatches(by, key, project)
  if (by.edit && key === 'patches') yield* readPatches(by.edit, key, project, by.edit.patches)
}

function readChanges(by: Kustomization, project: Project): Changes {
  let hasUnreadPatch = false
  const stepsOf = (changes: Record<string, typeof applyPatch>) =>
    Object.entries(changes).flatMap(([key, apply]) =>
      Array.from(patchesOf(by, key, project), patch => {
        hasUnreadPatch ||= patch.isUnread === true && !patch.item.given('target')
        return (resource: Resource) => apply(resource, patch, by.folder)
      }),
    )
  const first = [
    ...stepsOf(BEFORE_NAMES),
    (resource: Resource) => renameResource(resource, by),
    ...stepsOf(AFTER_NAMES),
  ]
  const last = stepsOf(AFTER_REPLACEMENTS)
  return {
    first: { steps: first, results: new WeakMap() },
    replacements: [...patchesOf(by, 'replacements', project)],
    last: { steps: last, results: new WeakMap() },
    mergePatches: ['patchesStrategicMerge', 'patches'].flatMap(key => [...patchesOf(by, key, project)]),
    hasUnreadPatch,
  }
}

function* runStage({ steps, results }: Stage, resources: readonly Resource[]): Task<readonly Resource[]> {
  if (steps.length === 0) return resources
  for (const resource of resources) {
    if (results.has(resource)) continue
    const changed = steps.reduce<Resource | undefined>((before, apply) => before && apply(before), resource)
    results.set(resource, changed ? [changed] : [])
    yield
  }
  return resources.flatMap(resource => results.get(resource) ?? [])
}

/** The first object that a patch does not find. An earlier patch can give an object the name. */
function findMissingTarget(
  patches: readonly Patch[],
  resources: readonly Resource[],
  folder: string,
): string | undefined {
  if (patches.every(patch => findMissingPatchTarget(patch, resources) === undefined)) return undefined
  let changed = resources
  for (const patch of patches) {
    const missing = findMissingPatchTarget(patch, changed)
    if (missing !== undefined) return missing
    changed = changed.flatMap(resource => applyPatch(resource, patch, folder) ?? [])
  }
  return undefined
}

/** The mistakes for which kustomize builds nothing. With a gap among the resources, the object of a patch can be in it. */
function failuresOf(
  by: Kustomization,
  { resources, gaps }: Build,
  after: readonly Resource[],
  mergePatches: readonly Patch[],
): Gap[] {
  const missing = gaps.length > 0 ? undefined : findMissingTarget(mergePatches, resources, by.folder)
  const applied = after.filter(({ optional }) => optional === undefined)
  const repeated = [...groupBy(applied, ({ object }) => object.memo(identifyInCluster))].flatMap(
    ([identity, [first, second]]) =>
      identity !== undefined && first && second ? `${first.object.kind} ${readObjectName(first.object).name}` : [],
  )
  const causes = [
    ...(missing === undefined ? [] : [`a patch is for ${missing}, which it does not have`]),
    ...repeated.map(title => `it has ${title} twice`),
  ]
  return causes.slice(0, 1).map(cause => ({
    ...createGapForSource(`${formatFolderTitle(by.folder)}, which kustomize rejects (${cause})`),
    isError: true,
  }))
}

const asKustomizeReads = memoizeByObject((resource: Resource): Resource => {
  const { root, document } = resource.object
  if (!/[\s[{,](?:y|n|yes|no|on|off)[ \t]*(?:$|[,:#\]}])/im.test(document.text)) return resource
  return withRoot(resource, withWordsAsStrings(root))
})

const optionalIn = memoizeByObject((resource: Resource) => ({ last: resource }))

function asOptional(resource: Resource, optional: string): Resource {
  const known = optionalIn(resource)
  if (known.last.optional !== (resource.optional ?? optional)) known.last = { optional, ...resource }
  return known.last
}

const missingAt = (path: string): Gap => ({ ...createGapForSource(formatFolderTitle(path)), missing: path })

/** kustomize rejects such a file, and what error recovery makes of it is a guess. */
function syntaxErrorOf({ folder, object }: Kustomization, project: Project): Gap | undefined {
  const [problem] = project.kustomizationAt(folder) && !object.document.template ? object.document.problems : []
  if (!problem) return undefined
  const place = `${formatFolderTitle(resolvePath(object.uri))}:${object.toRange(problem).start.line + 1}`
  return {
    ...createGapForSource(`${place}, which is invalid YAML (${problem.message})`),
    isError: true,
    isClusterWide: true,
  }
}

/** What a kustomization does to objects that are not known. */
function inputsOfChanges(by: Kustomization, { fileAt }: Project): GapInput[] {
  const fields = ['namespace', 'namePrefix', 'nameSuffix', 'labels', 'commonLabels', 'components', ...PATCHES]
  return [
    ...fieldInputs(by.object, [], fields),
    ...(by.edit ? fieldInputs(by.edit.object, by.edit.patches.path, ['patches']) : []),
    ...by.patches.map(path => ({ name: formatFolderTitle(path), text: fileAt(path)?.text() ?? '' })),
  ]
}

const lacking = (build: Build, source: string): Build => ({
  ...build,
  gaps: [...build.gaps, createGapForSource(source)],
})

const distinct = (gaps: readonly Gap[]): Gap[] => [
  ...new Map(
    gaps.map(gap => [`${gap.namespace} ${gap.reason} ${gap.remote && keyOfSource(gap.remote)}`, gap]),
  ).values(),
]

/** Builds each kustomization only once. */
export function createKustomizeBuilder(
  project: Project,
  kubernetesVersion: string,
  reuse: Reuse,
): (overlay: Kustomization) => Task<Build> {
  const known = new Map<Kustomization, Build>()
  let room: number = INPUT_LIMITS.builtObjects

  function* build(by: Kustomization, parents: readonly string[]): Task<Build> {
    const built = known.get(by) ?? (yield* addTo({ resources: [], gaps: [] }, by, parents, { isAlone: by.isComponent }))
    known.set(by, built)
    return built
  }

  function* take(path: string, parents: readonly string[]): Task<Build> {
    const inner = project.kustomizationAt(path)
    if (inner) return yield* build(inner, parents)
    const gaps = project.has(path) ? gapsOfUnread(project.fileAt(path)) : [missingAt(path)]
    return { resources: project.resourcesAt(path).map(asKustomizeReads), gaps }
  }

  function takeRemote(gap: Gap): Build {
    const files = project.downloadedFiles(gap.remote)
    if (!files) return { resources: [], gaps: [gap] }
    return { resources: files.flatMap(({ path }) => project.resourcesAt(path)).map(asKustomizeReads), gaps: [] }
  }

  /** A component gets the resources that were taken in before it. */
  function* addTo(before: Build, by: Kustomization, parents: readonly string[], { isAlone = false } = {}): Task<Build> {
    // kustomize fails for a kustomization that takes in itself.
    if (parents.includes(by.folder)) return lacking(before, `${formatFolderTitle(by.folder)} (which takes in itself)`)
    const error = syntaxErrorOf(by, project)
    if (error) return { ...before, gaps: [...before.gaps, error] }
    const limitGap = {
      ...createGapForSource(`${formatFolderTitle(by.folder)} (too large to build)`),
      isClusterWide: true,
      isForAll: true,
    }
    const tooLarge = { ...before, gaps: [...before.gaps, limitGap] }
    if (parents.length > INPUT_LIMITS.kustomizationDepth || --room < 0) return tooLarge
    const way = [...parents, by.folder]
    const inflated = project.kustomizationAt(by.folder)
      ? yield* inflateCharts(by, project, kubernetesVersion, by.edit?.reuse ?? reuse)
      : []
    const taken = [
      before,
      ...(yield* mapTask(by.resources, path => take(path, way))),
      ...by.remote.map(takeRemote),
      ...inflated,
    ]
    const optional = yield* mapTask(project.optionalFor(by), function* (path) {
      return (yield* take(path, way)).resources.map(resource => asOptional(resource, path))
    })
    room -= [...taken.map(base => base.resources), ...optional].reduce((sum, { length }) => sum + length, 0)
    if (room < 0) return tooLarge
    let accumulated: Build = {
      resources: withGeneratedResources(
        [...taken.flatMap(base => base.resources), ...optional.flat()],
        by,
        project.fileAt,
      ),
      hasVars: by.hasVars || taken.some(base => base.hasVars),
      gaps: distinct(taken.flatMap(({ gaps }) => gaps)),
      assumptions: taken.flatMap(({ assumptions = [] }) => assumptions),
      unreadPatchIn: taken.find(base => base.unreadPatchIn !== undefined)?.unreadPatchIn,
    }
    for (const path of by.components) {
      const component = project.kustomizationAt(path)
      accumulated = component
        ? yield* addTo(accumulated, component, way)
        : { ...accumulated, gaps: [...accumulated.gaps, missingAt(path)] }
    }
    return yield* change(accumulated, by, isAlone)
  }

  /** `isAlone` is for a component without the resources that its patches are for. */
  function* change(before: Build, by: Kustomization, isAlone: boolean): Task<Build> {
    const inputs = [by, ...by.patches.flatMap(project.documentsAt)]
    const changes = (by.edit?.reuse ?? reuse)(`changes ${by.folder}`, inputs, () => readChanges(by, project))
    const patched = yield* runStage(changes.first, before.resources)
    const replaced = changes.replacements.reduce(
      (current, patch) => applyReplacements(current, patch, by.folder),
      patched,
    )
    const resources = yield* runStage(changes.last, replaced)
    const namespace = isDns1123Label(by.namespace) ? by.namespace : undefined
    const allGaps = [...before.gaps, ...failuresOf(by, before, resources, isAlone ? [] : changes.mergePatches)]
    const changedBy = once(() => inputsOfChanges(by, project))
    const gaps = allGaps.map(gap => ({
      ...gap,
      ...(by.namespace !== '' && { namespace }),
      ...(gap.inputs && { inputs: [...gap.inputs, ...changedBy()] }),
    }))
    return { ...before, resources, gaps, ...(changes.hasUnreadPatch && { unreadPatchIn: by.folder }) }
  }

  return function* (overlay) {
    const { unreadPatchIn, ...built } = finishBuild(
      yield* build(overlay, []),
      overlay.folder,
      overlay.edit?.reuse ?? reuse,
    )
    if (unreadPatchIn === undefined) return built
    return { ...built, resources: built.resources.map(resource => withUnknownChange(resource, unreadPatchIn)) }
  }
}
