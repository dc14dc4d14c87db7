/** Finds the mistakes for which kustomize certainly rejects a build. */

import { type Gap, type GapScope, IN_ALL_NAMESPACES, IN_TARGET, remoteSourceOf } from '../../cluster/gap.ts'
import { CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import { canDifferInStructure, type KubernetesObject, type WrittenSpan } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import { atEntry, atKey, atValue, type Place } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { formatFolderTitle, resolvePath } from '../files/paths.ts'
import {
  type Kustomization,
  listKustomizationInputs,
  listPathItems,
  TRANSFORMER_FIELDS,
} from '../project/kustomization.ts'
import type { Project } from '../project/project.ts'
import { identifyInCluster } from '../targets/conflicts.ts'
import { type Build, createGapForSource, type Resource, readObjectName } from '../targets/resource.ts'
import { canFieldMatter } from './field-effects.ts'
import { applyPatch, findMissingPatchTarget } from './patches.ts'
import type { Patch } from './read-patches.ts'

interface Rejection {
  /** "it has Role web twice" */
  mistake: string
  source: WrittenSpan
}

/** One kustomization's part of a build. */
interface BuildStep {
  /** What it includes, before its own changes. */
  input: Build
  resources: readonly Resource[]
  mergePatches: readonly Patch[]
  /** The folders of the kustomization and of those that include it. */
  parents: readonly string[]
  /** A patch or field that was not read can have changed any object. */
  hasUnknownChange: boolean
}

const WITHOUT_OBJECTS: GapScope = { ...IN_TARGET, kinds: [] }

const locate = (object: KubernetesObject, place: Place): WrittenSpan => ({
  object,
  span: spanOfPlace(object.document.root, place),
})

const toGap = (folder: string, { mistake, source }: Rejection, scope = WITHOUT_OBJECTS): Gap => ({
  ...createGapForSource(formatFolderTitle(folder), { type: 'rejected', folder, mistake, source }, scope),
  id: `rejected ${formatFolderTitle(folder)} ${mistake}`,
  about: 'kustomize',
  message: mistake,
})

/** Finds the first mistake in a kustomization's own resources and patches. */
export function findBuildFailures(kustomization: Kustomization, project: Project, step: BuildStep): Gap[] {
  const { folder } = kustomization
  const { input, resources, mergePatches, parents, hasUnknownChange } = step
  // A remote resource only adds objects, whereas any other gap can be a component that changes them.
  const areObjectsKnown = input.gaps.every(
    gap => gap.cause.type === 'rejected' || remoteSourceOf(gap)?.type === 'resources',
  )
  const rejection =
    findEmptyItem(kustomization, project) ??
    findRepeatedResource(kustomization, project) ??
    (input.gaps.length > 0
      ? undefined
      : findMissingTarget(
          mergePatches,
          input.resources.filter(({ optional }) => optional === undefined),
          folder,
        )) ??
    (areObjectsKnown && !hasUnknownChange
      ? findFailedOperation(resources, folder, () => evaluatesAllFields(parents, project))
      : undefined) ??
    findDuplicateObject(resources, kustomization)
  return rejection ? [toGap(folder, rejection)] : findInvalidPatch(mergePatches)
}

/** The gap has no mistake of its own, because `check` already reports the syntax error in the patch's file. */
function findInvalidPatch(patches: readonly Patch[]): Gap[] {
  const { object } = patches.find(({ root, object }) => !root && object.document.problems.length > 0) ?? {}
  if (!object || object.document.template) return []
  const source = `the patch ${formatFolderTitle(resolvePath(object.uri))}`
  const gap = createGapForSource(source, { type: 'failure', isInvalidKustomization: true }, WITHOUT_OBJECTS)
  return [{ ...gap, id: `invalid ${source}`, why: 'invalid-yaml', message: object.document.problems[0]?.message }]
}

/** Like `findBuildFailures`, for the patches that a HelmRelease in the file `path` applies to its chart's objects. */
export function findPostRendererFailures({ resources, gaps }: Build, path: string): Gap[] {
  const rejection = gaps.length > 0 ? undefined : findFailedOperation(resources, path, () => true)
  return rejection ? [toGap(path, rejection)] : []
}

/** A file or folder without objects can be listed twice. */
function findRepeatedResource(kustomization: Kustomization, project: Project): Rejection | undefined {
  const hasObjects = (path: string) =>
    project.kustomizationAt(path)?.resources.length ||
    project.documentsAt(path).some(({ document }) => document.document.root?.type === 'mapping')
  const items = project.kustomizationAt(kustomization.folder)
    ? listPathItems(kustomization, ['resources', 'bases'])
    : []
  const [repeated] = [...Map.groupBy(items, ({ path }) => path).values()].flatMap(([, second]) =>
    second && hasObjects(second.path) ? second : [],
  )
  return (
    repeated && {
      mistake: `it lists ${formatFolderTitle(repeated.path)} twice`,
      source: locate(kustomization.object, atValue(repeated.at)),
    }
  )
}

/**
 * Finds the first patch that names an object which the build lacks. Patches are replayed in order, because an earlier
 * patch can rename an object.
 */
function findMissingTarget(
  patches: readonly Patch[],
  resources: readonly Resource[],
  folder: string,
): Rejection | undefined {
  if (patches.every(patch => findMissingPatchTarget(patch, resources) === undefined)) return undefined
  let patchedResources = resources
  for (const patch of patches) {
    const missingObject = findMissingPatchTarget(patch, patchedResources)
    if (missingObject !== undefined && !hasPlaceholder(missingObject))
      return {
        mistake: `a patch is for ${missingObject}, which it does not have`,
        source: locate(patch.listedIn, atValue(patch.item.path)),
      }
    patchedResources = patchedResources.flatMap(resource => applyPatch(resource, patch, folder) ?? [])
  }
  return undefined
}

/** Finds the first operation of a JSON patch in `folder` that fails on an object whose fields are all known. */
function findFailedOperation(
  resources: readonly Resource[],
  folder: string,
  areAllFieldsEvaluated: () => boolean,
): Rejection | undefined {
  for (const resource of resources) {
    const failed = resource.appliedPatches?.find(({ hasFailed }) => hasFailed)
    if (failed?.folder !== folder || !failed.isObjectKnown || resource.optional !== undefined) continue
    const { operation = '', listedIn, at } = failed
    if (hasPlaceholder(operation) || resource.hash !== undefined || canDifferInStructure(resource.object)) continue
    if (mayDifferInCluster(resource.object) || isPinnedApplication(listedIn)) continue
    if (!canFieldMatter(resource, operation.replace(/^\w* /, '')) && !areAllFieldsEvaluated()) continue
    const name = createReader(failed.root, []).struct('metadata')?.text('name')
    const mistake = `the patch "${operation}" does not apply to ${resource.object.kind} ${name}`
    return { mistake, source: locate(listedIn, atValue(at)) }
  }
  return undefined
}

const mayDifferInCluster = ({ rendered }: KubernetesObject): boolean =>
  /\.Capabilities\b|\blookup\b/.test(rendered?.template ?? '')

/** An Application for a tag or a commit does not build the present files. */
function isPinnedApplication({ root }: KubernetesObject): boolean {
  const spec = createReader(root, []).struct('spec')
  const sources = [spec?.struct('source'), ...(spec?.structs('sources') ?? [])]
  return sources.some(source => /^(?:v?\d|[\da-f]{7,40}$)/.test(source?.text('targetRevision') ?? ''))
}

/** These fields of a kustomization are not evaluated for the fields of objects that no answer reads. */
const PARTLY_EVALUATED = ['replacements', 'transformers', 'configurations', 'vars']

function evaluatesAllFields(folders: readonly string[], { kustomizationAt, filesFor }: Project): boolean {
  const inputs = folders.flatMap(folder => kustomizationAt(folder) ?? []).flatMap(filesFor)
  const kustomizations = inputs.filter(input => typeof input === 'object' && 'folder' in input)
  return kustomizations.every(({ object }) => !PARTLY_EVALUATED.some(key => createReader(object.root, []).given(key)))
}

/** Objects with unknown changes are skipped, because they may have been renamed. */
function findDuplicateObject(resources: readonly Resource[], { object }: Kustomization): Rejection | undefined {
  const comparable = resources.filter(
    ({ optional, object }) => optional === undefined && object.changedBy === undefined,
  )
  const [duplicate] = [...Map.groupBy(comparable, identifyInBuild)].flatMap(([identity, [, second]]) =>
    identity !== undefined && second ? second.object : [],
  )
  return (
    duplicate && {
      mistake: `it has ${duplicate.kind} ${readObjectName(duplicate).name} twice`,
      source: locate(object, atKey(['resources'])),
    }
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

const INCLUDING_FIELDS = ['resources', 'bases', 'components']

/** Returns the gap for a resource or component that is not among the files. A variable in its path is replaced before the build. */
export function createMissingGap(path: string, includer: Kustomization, project: Project): Gap {
  const isWritten = project.kustomizationAt(includer.folder) !== undefined && !/[$<{%]/.test(formatFolderTitle(path))
  const items = isWritten && !hasPlaceholder(path) ? listPathItems(includer, INCLUDING_FIELDS) : []
  const item = items.find(each => each.path === path)
  const listedAt = item && locate(includer.object, atValue(item.at))
  return createGapForSource(formatFolderTitle(path), { type: 'missing', path, listedAt })
}

/** kustomize takes an empty item for a path, and fails with "new root cannot be empty". */
function findEmptyItem({ folder, object }: Kustomization, project: Project): Rejection | undefined {
  if (!project.kustomizationAt(folder) || object.document.template) return undefined
  const fields = createReader(object.root, [])
  const items = INCLUDING_FIELDS.flatMap(key => fields.items(key).map(item => ({ key, ...item })))
  const empty = items.find(({ node }) => (nodeToValue(node) ?? '') === '')
  return empty && { mistake: `"${empty.key}" has an empty item`, source: locate(object, atEntry(empty.path)) }
}

/** Returns a gap for each patch file that is not among the files. Only the host can tell whether it exists. */
export function findMissingPatchFiles(kustomization: Kustomization, project: Project): Gap[] {
  const isMissing = (path: string) => !project.has(path) && !project.kustomizationAt(path) && !hasPlaceholder(path)
  if (!kustomization.patches.some(isMissing)) return []
  return listPathItems(kustomization, TRANSFORMER_FIELDS).flatMap(({ path, at }) => {
    const cause = { type: 'missing', path, isPatch: true, listedAt: locate(kustomization.object, atValue(at)) } as const
    const gap = createGapForSource(formatFolderTitle(path), cause, WITHOUT_OBJECTS)
    return isMissing(path) ? { ...gap, title: `the patch ${formatFolderTitle(path)}` } : []
  })
}

/** Returns the gap for a kustomization that is among its own `parents`. kustomize does not follow an item in a comment. */
export function createCycleGap({ folder }: Kustomization, parents: readonly string[], project: Project): Gap {
  const members = parents.slice(parents.indexOf(folder)).flatMap(path => project.kustomizationAt(path) ?? [])
  const isReal = members.every((member, i) =>
    listKustomizationInputs(member).includes(members[i + 1]?.folder ?? folder),
  )
  const last = members.at(-1)
  const items = last && isReal ? listPathItems(last, ['resources', 'bases', 'components', 'transformers']) : []
  const item = items.find(({ path }) => path === folder)
  const title = formatFolderTitle(folder)
  if (!last || !item)
    return { ...createGapForSource(title, { type: 'unsupported' }), why: 'invalid', message: 'it includes itself' }
  const mistake = last.folder === folder ? 'it includes itself' : `it includes ${title}, which includes it`
  return toGap(last.folder, { mistake, source: locate(last.object, atValue(item.at)) }, IN_TARGET)
}

/**
 * Returns a gap if a kustomization has a syntax error. kustomize rejects such a file, and the parser's error recovery
 * is only a guess.
 */
export function findKustomizationSyntaxError({ folder, object }: Kustomization, project: Project): Gap | undefined {
  const [problem] = project.kustomizationAt(folder) && !object.document.template ? object.document.problems : []
  if (!problem) return undefined
  const mistake = { type: 'syntax', description: problem.message, source: { object, span: problem } } as const
  return {
    ...createGapForSource(
      formatFolderTitle(folder),
      { type: 'failure', mistake, isInvalidKustomization: true },
      IN_ALL_NAMESPACES,
    ),
    why: 'invalid-yaml',
    message: problem.message,
    id: `invalid ${folder} ${problem.message}`,
  }
}
