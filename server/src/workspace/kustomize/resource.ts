import { isManifestFileName } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Gap, GapCause } from '../../cluster/gap.ts'
import { IN_ALL_NAMESPACES, IN_TARGET } from '../../cluster/gap.ts'
import type { ChartFile } from '../../helm/types.ts'
import type { AddedLabels, KubernetesObject } from '../../objects/object.ts'
import { createKubernetesObject, isFinalObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { MappingNode } from '../../yaml/tree.ts'

/** An object on its way through kustomizations. */
export interface Resource {
  object: KubernetesObject
  /** The name in its file, and each that it got since. Patches and references can use any of them. */
  names: readonly (ObjectName & { kind: string | undefined })[]
  /** The namespace that a kustomization has set last; "" if none has. */
  namespace: string
  labels: readonly AddedLabels[]
  /** The prefixes and suffixes that its name got, each after a slash. */
  prefixes: string
  suffixes: string
  /** For an object of a generator: what kustomize appends to its name last. */
  hash?: string
  /** It is from "helmCharts". kustomize 5.8 passes the namespace to Helm, and no longer sets it in such objects. */
  isInflated?: boolean
  /** It is disabled: this file or folder is next to a kustomization, or in one of its comments, but is not included. Or it is the template of a chart's test. */
  optional?: string
  /** What its build takes for granted. An answer that reads the object states it. */
  assumptions?: readonly string[]
}

/** What `kubectl kustomize` prints for a folder, as far as the files show it. */
export interface Build {
  resources: readonly Resource[]
  /** The objects of generators, without their hashes. They are not among the resources. */
  generated?: readonly Resource[] | undefined
  gaps: readonly Gap[]
  /** The folder of a kustomization with a patch that was not read, which can change any object. */
  unreadPatchIn?: string | undefined
  /** Texts such as $(NAME) may be replaced. */
  hasVars?: boolean
  /** What is taken for granted for all of the resources. */
  assumptions?: readonly string[]
}

export const createGapForSource = (source: string, cause: GapCause, scope = IN_TARGET): Gap => ({
  id: `source ${source}`,
  reason: `the objects from ${source}`,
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

/** The resource with other content. If its name changes, the earlier names are remembered. */
export function withRoot(resource: Resource, root: MappingNode, patches = resource.object.patches): Resource {
  if (root === resource.object.root) return resource
  const kind = createReader(root, []).text('kind') || resource.object.kind
  const object = createKubernetesObject({
    ...resource.object,
    root,
    patches,
    ...(isFinalObject(resource.object) && { kind }),
  })
  const [before, now] = [readObjectName(resource.object), readObjectName(object)]
  const isRenamed =
    before.name !== now.name || before.namespace !== now.namespace || object.kind !== resource.object.kind
  return { ...resource, object, names: isRenamed ? [...resource.names, readNameAndKind(object)] : resource.names }
}

/** The resource after a change whose result only kustomize knows. */
export const withUnknownChange = (resource: Resource, folder: string): Resource => ({
  ...resource,
  object: createKubernetesObject({ ...resource.object, changedBy: folder }),
})

export const withAssumptions = (resource: Resource, assumptions: readonly string[]): Resource =>
  assumptions.length === 0 ? resource : { ...resource, assumptions: [...(resource.assumptions ?? []), ...assumptions] }

/** Some changes count as a renaming even if the name stays the same. Subjects then get the namespace of their account. */
export const withNameKept = (before: Resource, after: Resource): Resource =>
  after.names === before.names ? { ...after, names: [...after.names, readNameAndKind(after.object)] } : after

/** After other changes, kustomize does not remember the name before, so references to it stay as they are. */
export const withNameForgotten = (before: Resource, after: Resource): Resource =>
  after.names === before.names ? after : { ...after, names: [...before.names.slice(0, -1), ...after.names.slice(-1)] }

/** The gap for a file that was not read; none if it was read. */
export const gapsOfUnread = (file: ChartFile | undefined): Gap[] =>
  file?.unreadReason === undefined ? [] : [file].map(unreadGap)

const unreadGap = memoizeByObject(
  ({ path, unreadReason }: ChartFile): Gap => ({
    id: `unread ${path}`,
    reason: `${path.split('/').slice(-2).join('/')}, which was not read (${unreadReason})`,
    cause: { type: 'unread' },
    // An unread manifest can have any object. An unread link to a folder more likely leads to the output of a build.
    scope: isManifestFileName(path) ? IN_ALL_NAMESPACES : IN_TARGET,
  }),
)
