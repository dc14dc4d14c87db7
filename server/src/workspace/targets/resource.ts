import { isManifestFileName } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { type Gap, type GapCause, IN_ALL_NAMESPACES, IN_TARGET } from '../../cluster/gap.ts'
import type { ChartFile, Release } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { type AddedLabels, createKubernetesObject, isFinalObject, type KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { Path } from '../../yaml/path.ts'
import { elidePlaceholders } from '../../yaml/placeholder.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { formatFolderTitle } from '../files/paths.ts'

/** An object, with the state that a build tracks for it. */
export interface Resource {
  object: KubernetesObject
  /** The name history, starting with the name in the file. Patches and references can use earlier names. */
  names: readonly (ObjectName & { kind: string | undefined })[]
  /** The namespace that a kustomization has set last; "" if none has. */
  namespace: string
  labels: readonly AddedLabels[]
  /** The name prefixes and suffixes added so far, each preceded by a slash. */
  prefixes: string
  suffixes: string
  /** Only set for generated objects: the hash suffix to append at the end of the build, or "" if it is disabled. */
  hash?: string
  /**
   * True if the object comes from "helmCharts". kustomize 5.8 passes the namespace to Helm instead of setting it on
   * such objects.
   */
  isInflated?: boolean
  /**
   * Set if the resource is disabled. It is the path of the "optional part" to enable: a file or folder that a
   * kustomization omits or names only in a comment, an unused component, or a chart's test template.
   */
  optional?: string
  /** The assumptions made to build the object. Answers that read the object list them. */
  assumptions?: readonly string[]
  /** The patches that have selected it, in order. An edit must keep them as they are. */
  appliedPatches?: readonly AppliedPatch[] | undefined
}

/** A merge patch, an operation of a JSON patch, or a field of a replacement, as it was applied to one object. */
export interface AppliedPatch {
  /** The object that lists the patch, at the path `at`. */
  listedIn: KubernetesObject
  at: Path
  /** The folder of the kustomization that applies it. */
  folder: string
  /** The patched object just before. */
  root: MappingNode
  /** "replace /rules/3/verbs", or the field of a replacement. */
  operation?: string
  /** The places in `root` that the operation refers to. */
  paths?: readonly Path[]
  hasFailed?: boolean
  /** False if the object already had an unknown change, so that kustomize can see other fields. */
  isObjectKnown: boolean
}

/** The output of `kubectl kustomize` for a folder, as far as it can be computed from the files. */
export interface Build {
  resources: readonly Resource[]
  /** The objects of generators, without their hashes. They are not among the resources. */
  generated?: readonly Resource[] | undefined
  gaps: readonly Gap[]
  /** The charts that it renders, also those that print no object. */
  releases?: readonly ChartRelease[] | undefined
  /** A kustomization with an unread patch or an unknown field, which can change any object. */
  unknownChange?: { folder: string; unreadPatch: string | undefined } | undefined
  /** The names that the kustomizations define in "vars". kustomize may replace text such as $(NAME) with them. */
  vars?: readonly string[]
  /** The assumptions that apply to all resources. */
  assumptions?: readonly string[]
}

export interface ChartRelease {
  chart: Chart
  release: Release
  /** The APIs of add-ons that the templates for roles and policies look for, and do not find. */
  absentPolicyApis: readonly string[]
}

export const listReleases = (builds: readonly Build[]): ChartRelease[] => [
  ...new Set(builds.flatMap(({ releases = [] }) => releases)),
]

export const createGapForSource = (source: string, cause: GapCause, scope = IN_TARGET): Gap => ({
  id: `source ${source}`,
  title: `the objects from ${source}`,
  ...(['remote', 'missing'].includes(cause.type) && { subject: source }),
  cause,
  scope,
})

export interface ObjectName {
  namespace: string
  name: string
}

export const toResource = (object: KubernetesObject): Resource => ({
  object,
  names: [readNameAndKind(object)],
  namespace: '',
  labels: [],
  prefixes: '',
  suffixes: '',
})

export const readObjectName = (object: KubernetesObject): ObjectName => object.memo(readName)

const readNameAndKind = (object: KubernetesObject) => ({ ...readObjectName(object), kind: object.kind })

function readName({ root, path }: KubernetesObject): ObjectName {
  const metadata = createReader(root, path).struct('metadata')
  return { namespace: metadata?.text('namespace') ?? '', name: metadata?.text('name') ?? '' }
}

/** Returns a copy of a resource with new content. A new name is appended to the name history. */
export function withRoot(resource: Resource, root: MappingNode, patches = resource.object.patches): Resource {
  if (root === resource.object.root) return resource
  const kind = createReader(root, []).text('kind') || resource.object.kind
  const object = createKubernetesObject({
    ...resource.object,
    root,
    patches,
    ...(isFinalObject(resource.object) && { kind }),
  })
  const before = readObjectName(resource.object)
  const now = readObjectName(object)
  const isRenamed =
    before.name !== now.name || before.namespace !== now.namespace || object.kind !== resource.object.kind
  return { ...resource, object, names: isRenamed ? [...resource.names, readNameAndKind(object)] : resource.names }
}

/** Marks a resource as changed in a way that cannot be computed. `folder` names the source of the change. */
export const withUnknownChange = (
  resource: Resource,
  folder: string,
  changeDoubt?: KubernetesObject['changeDoubt'],
): Resource => ({
  ...resource,
  object: createKubernetesObject({ ...resource.object, changedBy: folder, changeDoubt }),
})

/** Returns the gap of an object with `changedBy`: "the changes that overlays/dev makes to Role web". */
export function toUnknownChangeGap(object: KubernetesObject): Gap {
  const { changedBy = '', changeDoubt, kind } = object
  const title = elidePlaceholders(`${kind} ${readObjectName(object).name}`)
  return {
    id: `changes ${changedBy} ${title}`,
    title: changeDoubt?.origin
      ? `the values for ${title}`
      : `the changes that ${formatFolderTitle(changedBy)} makes to ${title}`,
    subject: title,
    ...changeDoubt,
    cause: { type: 'unsupported', change: { by: changedBy, title } },
    scope: IN_TARGET,
  }
}

export const withAssumptions = (resource: Resource, assumptions: readonly string[]): Resource =>
  assumptions.length === 0 ? resource : { ...resource, assumptions: [...(resource.assumptions ?? []), ...assumptions] }

/**
 * Records a rename even if the name did not change, as kustomize does for some changes. Binding subjects then get the
 * namespace of their ServiceAccount.
 */
export const withRenameRecorded = (before: Resource, after: Resource): Resource =>
  after.names === before.names ? { ...after, names: [...after.names, readNameAndKind(after.object)] } : after

/**
 * Drops the previous name from the history, as kustomize does for some changes. References to that name are then not
 * updated.
 */
export const withNameForgotten = (before: Resource, after: Resource): Resource =>
  after.names === before.names ? after : { ...after, names: [...before.names.slice(0, -1), ...after.names.slice(-1)] }

/** The gap for a file that was not read; none if it was read. */
export const gapsOfUnread = (file: ChartFile | undefined): Gap[] =>
  file?.unreadReason === undefined ? [] : [file].map(unreadGap)

const unreadGap = memoizeByObject(
  ({ path, unreadReason }: ChartFile): Gap => ({
    id: `unread ${path}`,
    title: formatFolderTitle(path),
    message: unreadReason,
    cause: { type: 'unread', path },
    // An unread manifest can contain any object. An unread link to a folder more likely points to build output.
    scope: isManifestFileName(path) ? IN_ALL_NAMESPACES : IN_TARGET,
  }),
)
