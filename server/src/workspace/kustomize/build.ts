/**
 * Builds kustomizations in process, without running kustomize. Unreadable inputs are recorded in the build's `gaps`,
 * and unsupported changes in an object's `changedBy`. Each step caches its result per resource, so an edit only
 * rebuilds the edited objects.
 */

import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import { mapTask, type Task } from '../../base/task.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import { IN_ALL_NAMESPACES, IN_TARGET, remoteSourceOf, scopeOfDestination } from '../../cluster/gap.ts'
import { CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import { changeFieldAt } from '../../objects/changed-tree.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { fieldInputs } from '../gap-inputs.ts'
import { replaceScalars } from '../gitops/replace-scalars.ts'
import type { Project } from '../project.ts'
import { identifyInCluster } from '../target-selection/conflicts.ts'
import { listGeneratorFiles, withGeneratedResources } from './generators.ts'
import { inflateCharts } from './helm-charts.ts'
import { listImageChanges, withChangedImages } from './images.ts'
import { formatFolderTitle, type Kustomization, PATCHES, resolvePath } from './kustomization.ts'
import { renameResource } from './names.ts'
import { finishBuild } from './output.ts'
import {
  applyPatch,
  applyPatchWithoutNameHistory,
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
  hasUnreadPatch: boolean
}

/** The objects that each folder in "transformers" builds, by its path. */
type BuiltTransformers = ReadonlyMap<string, readonly KubernetesObject[]>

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
function readChanges(kustomization: Kustomization, project: Project, transformers: BuiltTransformers): Changes {
  let hasUnreadPatch = false
  const stepsOf = (appliersByField: Record<string, typeof applyPatch>) =>
    Object.entries(appliersByField).flatMap(([key, apply]) =>
      Array.from(listPatches(kustomization, key, project, key === 'transformers' ? transformers : undefined), patch => {
        hasUnreadPatch ||= patch.isUnread === true && !patch.item.given('target')
        return (resource: Resource) => apply(resource, patch, kustomization.folder)
      }),
    )
  const images = listImageChanges(kustomization)
  const stepsBeforeReplacements = [
    ...stepsOf(BEFORE_NAMES),
    (resource: Resource) => renameResource(resource, kustomization),
    ...stepsOf(AFTER_NAMES),
    (resource: Resource) => withChangedImages(resource, images),
  ]
  const stepsAfterReplacements = stepsOf(AFTER_REPLACEMENTS)
  return {
    first: { steps: stepsBeforeReplacements, results: new WeakMap() },
    replacements: [...listPatches(kustomization, 'replacements', project)],
    last: { steps: stepsAfterReplacements, results: new WeakMap() },
    mergePatches: ['patchesStrategicMerge', 'patches'].flatMap(key => [...listPatches(kustomization, key, project)]),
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

/**
 * Returns the first object that a patch names but the build lacks. Patches are replayed in order, because an earlier
 * patch can rename an object.
 */
function findMissingTarget(
  patches: readonly Patch[],
  resources: readonly Resource[],
  folder: string,
): string | undefined {
  if (patches.every(patch => findMissingPatchTarget(patch, resources) === undefined)) return undefined
  let patchedResources = resources
  for (const patch of patches) {
    const missingObject = findMissingPatchTarget(patch, patchedResources)
    if (missingObject !== undefined) return missingObject
    patchedResources = patchedResources.flatMap(resource => applyPatch(resource, patch, folder) ?? [])
  }
  return undefined
}

/**
 * Finds the first mistake that makes kustomize reject the build: a patch for a missing object, or a duplicate object.
 * Missing objects are not reported if the build has a gap, which may contain them.
 */
function findFailures(
  kustomization: Kustomization,
  { resources, gaps }: Build,
  patchedResources: readonly Resource[],
  mergePatches: readonly Patch[],
): Gap[] {
  const missingObject = gaps.length > 0 ? undefined : findMissingTarget(mergePatches, resources, kustomization.folder)
  // Skip objects with unknown changes, which may have been renamed.
  const comparableResources = patchedResources.filter(
    ({ optional, object }) => optional === undefined && object.changedBy === undefined,
  )
  const duplicateTitles = [...groupBy(comparableResources, identifyInBuild)].flatMap(([identity, [first, second]]) =>
    identity !== undefined && first && second ? `${first.object.kind} ${readObjectName(first.object).name}` : [],
  )
  const causes = [
    ...(missingObject === undefined ? [] : [`a patch is for ${missingObject}, which it does not have`]),
    ...duplicateTitles.map(title => `it has ${title} twice`),
  ]
  const { folder } = kustomization
  return causes
    .slice(0, 1)
    .map(mistake =>
      createGapForSource(
        `${formatFolderTitle(folder)}, which kustomize rejects (${mistake})`,
        { type: 'rejected', folder, mistake },
        { ...IN_TARGET, kinds: [] },
      ),
    )
}

/**
 * Returns the key by which kustomize detects duplicates. It treats cluster-scoped custom resources as namespaced, so
 * copies that it moved to different namespaces are distinct.
 */
function identifyInBuild({ object, namespace }: Resource): string | undefined {
  const identity = object.memo(identifyInCluster)
  return identity && CLUSTER_WIDE_KINDS.includes(object.kind ?? '') ? `${identity} ${namespace}` : identity
}

/**
 * Converts scalars to the types that kustomize reads: annotations and words such as "yes" or "off" become strings. A
 * text search avoids the tree walk for most objects.
 */
const asKustomizeReads = memoizeByObject((resource: Resource): Resource => {
  const { root, document } = resource.object
  const hasWords = /[\s[{,](?:y|n|yes|no|on|off)[ \t]*(?:$|[,:#\]}])/im.test(document.text)
  return withRoot(resource, withAnnotationsAsStrings(hasWords ? withWordsAsStrings(root) : root))
})

/**
 * Converts annotation values to strings. kustomize does this as a side effect of storing its own annotations in each
 * object.
 */
function withAnnotationsAsStrings(root: MappingNode): MappingNode {
  const annotations = nodeAt(root, ['metadata', 'annotations'])
  if (annotations?.type !== 'mapping') return root
  const quoted = replaceScalars(annotations, node =>
    typeof node.value === 'string' ? node : { ...node, value: node.text },
  )
  return quoted === annotations ? root : changeFieldAt(root, ['metadata', 'annotations'], () => quoted)
}

const getLastOptionalCopy = memoizeByObject((resource: Resource) => ({ last: resource }))

/**
 * Marks a resource as disabled. The last copy is cached, because later steps cache their results by object identity.
 */
function markAsOptional(resource: Resource, optional: string): Resource {
  const known = getLastOptionalCopy(resource)
  if (known.last.optional !== (resource.optional ?? optional)) known.last = { optional, ...resource }
  return known.last
}

const createMissingGap = (path: string): Gap => createGapForSource(formatFolderTitle(path), { type: 'missing', path })

/**
 * Returns a gap if a kustomization has a syntax error. kustomize rejects such a file, and the parser's error recovery
 * is only a guess.
 */
function findSyntaxError({ folder, object }: Kustomization, project: Project): Gap | undefined {
  const [problem] = project.kustomizationAt(folder) && !object.document.template ? object.document.problems : []
  if (!problem) return undefined
  const place = `${formatFolderTitle(resolvePath(object.uri))}:${object.toRange(problem).start.line + 1}`
  const source = `${place}, which is invalid YAML (${problem.message})`
  return {
    ...createGapForSource(source, { type: 'failure' }, IN_ALL_NAMESPACES),
    id: `invalid ${folder} ${problem.message}`,
  }
}

/** Lists the settings and patches that a kustomization applies to a gap's unknown objects, for a diff to compare. */
function inputsOfChanges(kustomization: Kustomization, { fileAt }: Project): GapInput[] {
  const fields = ['namespace', 'namePrefix', 'nameSuffix', 'labels', 'commonLabels', 'components', ...PATCHES]
  return [
    ...fieldInputs(kustomization.object, [], fields),
    ...(kustomization.edit ? fieldInputs(kustomization.edit.object, kustomization.edit.patches.path, ['patches']) : []),
    ...kustomization.patches.map(path => ({ name: formatFolderTitle(path), text: fileAt(path)?.text() ?? '' })),
  ]
}

/**
 * Lists the fields and files that a diff compares if a kustomization changes objects in a way that cannot be computed.
 * "images" and "replicas" only count if "configurations" can point them at other fields.
 */
export function listInputsOfUnknownChanges(kustomization: Kustomization, { fileAt }: Project): GapInput[] {
  const keys = createReader(kustomization.object.root, []).keys()
  const skippedKeys = ['resources', ...(keys.includes('configurations') ? [] : ['images', 'replicas'])]
  const paths = [...kustomization.patches, ...listGeneratorFiles(kustomization)]
  return [
    ...fieldInputs(
      kustomization.object,
      [],
      keys.filter(key => !skippedKeys.includes(key)),
    ),
    ...paths.map(path => ({ name: formatFolderTitle(path), text: fileAt(path)?.text() ?? '' })),
  ]
}

const withGap = (build: Build, gap: Gap): Build => ({ ...build, gaps: [...build.gaps, gap] })

const removeDuplicateGaps = (gaps: readonly Gap[]): Gap[] =>
  distinctBy(gaps, gap => JSON.stringify([gap.id, gap.scope.namespaces, remoteSourceOf(gap)]))

/** The state shared by all builds of one snapshot. */
interface Builder {
  project: Project
  kubernetesVersion: string
  reuse: Reuse
  builds: Map<Kustomization, Build>
  /** The number of objects that may still be built. Nested overlays could otherwise multiply objects without limit. */
  room: number
}

/** Returns a function that builds an overlay. A base that several overlays include is only built once. */
export function createKustomizeBuilder(
  project: Project,
  kubernetesVersion: string,
  reuse: Reuse,
): (overlay: Kustomization) => Task<Build> {
  const builder: Builder = { project, kubernetesVersion, reuse, builds: new Map(), room: INPUT_LIMITS.builtObjects }
  return function* (overlay) {
    const unfinished = yield* buildOnce(overlay, [], builder)
    const { unreadPatchIn, ...built } = finishBuild(unfinished, overlay.folder, overlay.edit?.reuse ?? reuse)
    if (unreadPatchIn === undefined) return built
    return { ...built, resources: built.resources.map(resource => withUnknownChange(resource, unreadPatchIn)) }
  }
}

/** Builds a kustomization, or returns its cached build. `parents` lists the folders of the including kustomizations. */
function* buildOnce(kustomization: Kustomization, parents: readonly string[], builder: Builder): Task<Build> {
  const empty = { resources: [], gaps: [] }
  const built =
    builder.builds.get(kustomization) ??
    (yield* buildOnTop(empty, kustomization, { parents, isAlone: kustomization.isComponent }, builder))
  builder.builds.set(kustomization, built)
  return built
}

interface Inclusion {
  parents: readonly string[]
  /** True for a component that is built on its own. The objects that it patches are then expected to be missing. */
  isAlone: boolean
}

/**
 * Adds a kustomization's resources to `parentBuild`, and applies its components and changes to all of them.
 * `parentBuild` is empty unless the kustomization is a component. A cycle, a syntax error or an exhausted budget
 * (`builder.room`) is recorded as a gap, meaning that objects are unknown.
 */
function* buildOnTop(
  parentBuild: Build,
  kustomization: Kustomization,
  { parents, isAlone }: Inclusion,
  builder: Builder,
): Task<Build> {
  const { project } = builder
  const title = formatFolderTitle(kustomization.folder)
  if (parents.includes(kustomization.folder))
    return withGap(parentBuild, createGapForSource(`${title} (which takes in itself)`, { type: 'unsupported' }))
  const syntaxError = findSyntaxError(kustomization, project)
  if (syntaxError) return withGap(parentBuild, syntaxError)

  const chain = [...parents, kustomization.folder]
  const isWithinLimits = parents.length <= INPUT_LIMITS.kustomizationDepth && --builder.room >= 0
  let build = isWithinLimits ? yield* accumulateResources(parentBuild, kustomization, chain, builder) : undefined
  if (!build)
    return withGap(
      parentBuild,
      createGapForSource(`${title} (too large to build)`, { type: 'limit' }, IN_ALL_NAMESPACES),
    )
  for (const path of kustomization.components) {
    const component = project.kustomizationAt(path)
    build = component
      ? yield* buildOnTop(build, component, { parents: chain, isAlone: false }, builder)
      : withGap(build, createMissingGap(path))
  }
  return yield* applyChanges(build, kustomization, { parents: chain, isAlone }, builder)
}

/** Builds the items of "transformers" that are kustomizations. A folder with a gap is left out, and counts as unread. */
function* buildTransformers(
  kustomization: Kustomization,
  chain: readonly string[],
  builder: Builder,
): Task<BuiltTransformers> {
  const objectsByFolder = new Map<string, readonly KubernetesObject[]>()
  for (const path of kustomization.patches) {
    const transformerKustomization = builder.project.kustomizationAt(path)
    const build = transformerKustomization && (yield* buildOnce(transformerKustomization, chain, builder))
    if (!build || build.gaps.length > 0 || build.unreadPatchIn !== undefined) continue
    objectsByFolder.set(
      path,
      build.resources.flatMap(({ object, optional }) => (optional === undefined ? object : [])),
    )
  }
  return objectsByFolder
}

/**
 * Collects the resources that a kustomization includes and generates, before components and patches run. Returns
 * undefined if they exceed the build limits.
 */
function* accumulateResources(
  parentBuild: Build,
  kustomization: Kustomization,
  parentFolders: readonly string[],
  builder: Builder,
): Task<Build | undefined> {
  const { project, kubernetesVersion, reuse } = builder
  const charts = project.kustomizationAt(kustomization.folder)
    ? yield* inflateCharts(kustomization, project, kubernetesVersion, kustomization.edit?.reuse ?? reuse)
    : []
  const bases = [
    parentBuild,
    ...(yield* mapTask(kustomization.resources, path => includePath(path, parentFolders, builder))),
    ...kustomization.remote.map(gap => includeRemote(gap, project)),
    ...charts,
  ]
  // Also build the files that the kustomization omits or comments out, so that a query can try enabling them.
  const disabledResources = yield* mapTask(project.optionalFor(kustomization), function* (path) {
    return (yield* includePath(path, parentFolders, builder)).resources.map(resource => markAsOptional(resource, path))
  })
  const resourceLists = [...bases.map(base => base.resources), ...disabledResources]
  builder.room -= resourceLists.reduce((sum, { length }) => sum + length, 0)
  if (parentBuild.resources.some(({ names }) => names.length > INPUT_LIMITS.renamings)) builder.room = -1
  if (builder.room < 0) return undefined
  return {
    resources: withGeneratedResources(resourceLists.flat(), kustomization, project.fileAt),
    hasVars: kustomization.hasVars || bases.some(base => base.hasVars),
    gaps: removeDuplicateGaps(bases.flatMap(({ gaps }) => gaps)),
    unreadPatchIn: bases.find(base => base.unreadPatchIn !== undefined)?.unreadPatchIn,
  }
}

function* includePath(path: string, parents: readonly string[], builder: Builder): Task<Build> {
  const { project } = builder
  const base = project.kustomizationAt(path)
  if (base) return yield* buildOnce(base, parents, builder)
  const gaps = project.has(path) ? gapsOfUnread(project.fileAt(path)) : [createMissingGap(path)]
  return { resources: project.resourcesAt(path).map(asKustomizeReads), gaps }
}

/** A remote resource stays a gap until it is downloaded. */
function includeRemote(gap: Gap, project: Project): Build {
  const files = project.downloadedFiles(remoteSourceOf(gap))
  if (!files) return { resources: [], gaps: [gap] }
  return { resources: files.flatMap(({ path }) => project.resourcesAt(path)).map(asKustomizeReads), gaps: [] }
}

/**
 * Applies a kustomization's own changes to the resources that it includes. A patch that names a missing object fails
 * the build, unless this is a component that is built alone.
 */
function* applyChanges(
  inputBuild: Build,
  kustomization: Kustomization,
  { parents, isAlone }: Inclusion,
  builder: Builder,
): Task<Build> {
  const { project, reuse } = builder
  const transformers = yield* buildTransformers(kustomization, parents, builder)
  const inputs = [
    kustomization,
    ...kustomization.patches.flatMap(project.documentsAt),
    ...[...transformers.values()].flat(),
  ]
  const changes = (kustomization.edit?.reuse ?? reuse)(`changes ${kustomization.folder}`, inputs, () =>
    readChanges(kustomization, project, transformers),
  )
  const patchedResources = yield* runStage(changes.first, inputBuild.resources)
  const replacedResources = changes.replacements.reduce(
    (current, patch) => applyReplacements(current, patch, kustomization.folder),
    patchedResources,
  )
  const resources = yield* runStage(changes.last, replacedResources)
  const failures = findFailures(kustomization, inputBuild, resources, isAlone ? [] : changes.mergePatches)
  const gaps = changeGaps([...inputBuild.gaps, ...failures], kustomization, project)
  return { ...inputBuild, resources, gaps, ...(changes.hasUnreadPatch && { unreadPatchIn: kustomization.folder }) }
}

/**
 * Applies a kustomization's namespace to the scopes of its gaps, and adds its changes to their inputs. Those changes
 * also affect a gap's unknown objects, so a diff must compare them.
 */
function changeGaps(gaps: readonly Gap[], kustomization: Kustomization, project: Project): Gap[] {
  const { namespaces } = scopeOfDestination(kustomization.namespace)
  const getInputs = once(() => inputsOfChanges(kustomization, project))
  return gaps.map(gap => ({
    ...gap,
    ...(kustomization.namespace !== '' && { scope: { ...gap.scope, namespaces } }),
    ...(gap.inputs && { inputs: [...gap.inputs, ...getInputs()] }),
  }))
}
