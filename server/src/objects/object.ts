import type { Range } from '../api/text.ts'
import type { Minor } from '../kubernetes/version.ts'
import type { YamlDocument } from '../yaml/document.ts'
import type { Embedding } from '../yaml/embedded.ts'
import { sharing } from '../yaml/memoize.ts'
import type { Path } from '../yaml/path.ts'
import type { MappingNode, Span } from '../yaml/tree.ts'

/** One object in a file: a document, an item of a List, or a policy inside another object. */
export interface KubernetesObject {
  uri: string
  /** The 0-based index of the outer document in its file. */
  index: number
  /** The document in the file. */
  outer: YamlDocument
  /** The document that contains `root`: the outer one, or a virtual one for an object in a string. */
  document: YamlDocument
  root: MappingNode
  /** The path from the root of `document` to `root`: ['items', 0] in a List. */
  path: Path
  /** The path of the string that contains `document` in the outer document; [] if `document` is not virtual. */
  outerPath: Path
  /** For a virtual document: how its text is written in the outer one. */
  embedding?: Embedding
  /** Its apiVersion or kind are omitted, because they follow from the object around it. */
  implied?: boolean
  /** The Kubernetes version that the object around it names. */
  clusterVersion?: Minor | undefined
  apiVersion: string | undefined
  kind: string | undefined
  /** What kustomize changes before the object is applied. Names and labels here are as written; see `asBuilt`. */
  build?: Build
  /** Converts a span of `document` to a range in the file at `uri`. */
  toRange(span: Span): Range
  /** Computes a value once for this object. It must not depend on anything else. */
  shared<T>(work: (object: KubernetesObject) => T): T
}

/** The changes of names and labels that kustomize makes. */
export interface Build {
  prefix: string
  suffix: string
  labels: readonly AddedLabels[]
  /** The labels that any kustomization adds to selectors, with its folder. */
  selectorLabels: readonly (readonly [key: string, value: string, folder: string])[]
  /** The new names of the objects that are built together, by `nameKey`: first those of the innermost kustomization. */
  names: readonly ReadonlyMap<string, string>[]
  /** The service accounts among them, as their files name them: "system/manager". */
  accounts: readonly ReadonlySet<string>[]
  /** The folders of the outermost kustomizations that contain the object; none if its file is only next to one. */
  overlays: readonly string[]
  /** What only kustomize knows, each with the folder of a kustomization that changes it. */
  unknown: Unknown
}

export interface AddedLabels {
  /** Only to the objects, also to the templates of pods, or also to selectors. */
  to: 'objects' | 'templates' | 'selectors'
  added: readonly (readonly [key: string, value: string])[]
}

/** "overlays": only some overlays contain the object. "object": a patch names it. */
type UnknownPart = 'namespaces' | 'names' | 'selectors' | 'policies' | 'roles' | 'workloads' | 'overlays' | 'object'

export type Unknown = Readonly<Record<UnknownPart, string | undefined>>

/** An object that caches values computed from it. */
export function remembering(given: Omit<KubernetesObject, 'shared'>): KubernetesObject {
  // A spread that adds a property gives each object a shape of its own in V8, which slows down all code that reads them.
  const object: KubernetesObject = Object.assign({}, given, {
    shared: <T>(work: (object: KubernetesObject) => T): T => shared(work),
  })
  const shared = sharing(object)
  return object
}

/** Whether the object may differ from what is written: it is a template or a patch, or some text is unreadable. */
export const canDiffer = ({ document, root }: Pick<KubernetesObject, 'document' | 'root'>): boolean =>
  document.template || document.problems.length > 0 || root.open

/** Objects are read again for each question. A document stays the same until it is edited, even if it moves. */
export const isSameObject = (a: KubernetesObject, b: KubernetesObject): boolean =>
  a === b || (a.outer === b.outer && isSamePath(a.outerPath, b.outerPath) && isSamePath(a.path, b.path))

const isSamePath = (a: KubernetesObject['path'], b: KubernetesObject['path']): boolean =>
  a.length === b.length && a.every((step, i) => step === b[i])
