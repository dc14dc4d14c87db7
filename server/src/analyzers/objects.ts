import type { Range } from '../api/text.ts'
import { isChartNotes } from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { prefilter } from '../base/prefilter.ts'
import { type Minor, NEWEST } from '../kubernetes/version.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { createKubernetesObject } from '../objects/object.ts'
import type { StreamDocument, YamlDocument } from '../yaml/document.ts'
import { type Embedding, embeddedRange, parseEmbeddedDocuments } from '../yaml/embedded/embedded.ts'
import { deref, fieldOf } from '../yaml/fields.ts'
import { keyName } from '../yaml/key.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import { createNodeLocator, type NodeLocator, nodeAt, pathAt } from '../yaml/locate.ts'
import { searchedTextOf } from '../yaml/parse/schemas.ts'
import type { Path } from '../yaml/path.ts'
import { PLACEHOLDER } from '../yaml/placeholder.ts'
import type { Item, MappingNode, Node, ScalarNode, Span } from '../yaml/tree.ts'
import { findMappings } from '../yaml/walk.ts'
import { AUDIT_API_PREFIX, EMBEDDED_KIND, EMBEDDED_TEXTS, HOST_PLACES, RULE_LISTS, VERSION_PLACES } from './hosts.ts'

/**
 * Extracts all Kubernetes objects of a YAML document: the document itself or the items of a List, then policies
 * embedded as mappings, then objects embedded in strings.
 */
export function objectsOfDocument(uri: string, streamDocument: StreamDocument): KubernetesObject[] {
  if (isChartNotes(uri)) return []
  const documentObjects = objectsIn({
    uri,
    index: streamDocument.index,
    outer: streamDocument.document,
    document: streamDocument.document,
    outerPath: [],
    toRange: span => rangeOfSpan(streamDocument, span),
  })
  return [...documentObjects, ...objectsInStrings(uri, streamDocument), ...ruleListsIn(uri, streamDocument)]
}

/** A document, and how it is embedded in another one. */
interface DocumentInFile {
  uri: string
  index: number
  outer: YamlDocument
  document: YamlDocument
  outerPath: Path
  embedding?: Embedding
  clusterVersion?: Minor | undefined
  toRange(span: Span): Range
}

function objectsIn(place: DocumentInFile): KubernetesObject[] {
  const root = deref(place.document.root)
  if (!root) return []
  const top = root.type === 'mapping' ? itemsOf({ root, path: [] }, place, 0, new Set()) : []
  const objects = top.flatMap(object => [object, ...findEmbeddedPolicies(object)])
  if (!mayHaveAuditPolicy(searchedTextOf(place.document))) return objects
  const knownRoots = new Set(objects.map(object => object.root))
  return [...objects, ...findAuditPolicies(root, place).filter(policy => !knownRoots.has(policy.root))]
}

const mayHaveAuditPolicy = prefilter((text: string) => text.includes(AUDIT_API_PREFIX))

/** The mappings with the apiVersion and kind of an audit policy, under any key. */
function findAuditPolicies(root: Node, place: DocumentInFile): KubernetesObject[] {
  return findMappings(root, isAuditPolicy).map(({ mapping, path }) => {
    const clusterVersion = versionAround(root, path) ?? place.clusterVersion
    return objectOf({ root: mapping, path }, { ...place, clusterVersion })
  })
}

function isAuditPolicy(mapping: MappingNode): boolean {
  if (kindOf(mapping) !== 'Policy' || !apiVersionOf(mapping)?.startsWith(AUDIT_API_PREFIX)) return false
  // An object reference also has an apiVersion and a kind, next to a name.
  return fieldOf(mapping, 'name') === undefined || fieldOf(mapping, 'rules') !== undefined
}

/** `typeMeta` is the apiVersion and kind of items without a kind, according to their list. */
interface Candidate {
  root: MappingNode
  path: Path
  typeMeta?: TypeMeta
}

interface TypeMeta {
  apiVersion: string | undefined
  kind: string | undefined
}

/** The object, or the objects in it if it is a List. Each mapping appears once, even if aliases refer to it. */
function itemsOf(candidate: Candidate, place: DocumentInFile, depth: number, seenNodes: Set<Node>): KubernetesObject[] {
  const { root, path } = candidate
  if (seenNodes.has(root)) return []
  seenNodes.add(root)
  const object = objectOf(candidate, place)
  const items = listedIn(object)
  if (!items || depth === INPUT_LIMITS.listDepth) return [object]
  const typeMeta = itemType(object)
  const itemObjects = items.flatMap((item, i) => {
    const node = deref(item.value)
    return node?.type === 'mapping'
      ? itemsOf({ root: node, path: [...path, 'items', i], typeMeta }, place, depth + 1, seenNodes)
      : []
  })
  // kubectl replaces an object that has `items` with these items. An audit policy is kept, because kube-apiserver reads
  // it directly.
  return object.kind === EMBEDDED_KIND ? [object, ...itemObjects] : itemObjects
}

/**
 * Returns the items if the object is a list, otherwise undefined. kubectl treats an object of any kind with "items" as
 * a list, and applies only the items (apimachinery, unstructured/helpers.go, decode).
 */
function listedIn({ kind, root }: KubernetesObject): readonly Item[] | undefined {
  const items = kind === undefined ? undefined : deref(fieldOf(root, 'items')?.value)
  if (items?.type === 'sequence') return items.items
  return items?.type === 'scalar' && items.value === null ? [] : undefined
}

/** Whether an object of `objectsOfDocument` is a List that is nested too deep, so that its items are missing. */
export const isUnreadList = (object: KubernetesObject): boolean =>
  object.path.length >= 2 * INPUT_LIMITS.listDepth && (listedIn(object)?.length ?? 0) > 0

/** The kind that kubectl assumes for items without one (apimachinery, unstructured.go, decodeToList): Pod in a PodList. */
function itemType({ apiVersion, kind = '' }: TypeMeta): TypeMeta | undefined {
  return kind === 'List' ? undefined : { apiVersion, kind: kind.replace(/List$/, '') }
}

/**
 * Returns the object's kind, or a placeholder if a template conditional chooses between Role and ClusterRole, or
 * between their bindings.
 */
function kindOf(root: MappingNode): string | undefined {
  const kinds = textsAt(root, 'kind')
  const isChosen = ['Role', 'RoleBinding'].some(kind => kinds.includes(kind) && kinds.includes(`Cluster${kind}`))
  return isChosen ? PLACEHOLDER : kinds.at(-1)
}

/** Creates an object from a mapping. Without a `kind`, its type comes from `typeMeta`, as for an item of a RoleList. */
function objectOf({ root, path, typeMeta }: Candidate, place: DocumentInFile): KubernetesObject {
  const kind = kindOf(root)
  const isKindImplied = kind === undefined && (typeMeta !== undefined || isInDefinition(root, place.document))
  const { uri, index, outer, document, outerPath, embedding, toRange } = place
  return createKubernetesObject({
    uri,
    index,
    outer,
    document,
    outerPath,
    embedding,
    toRange,
    root,
    path,
    apiVersion: apiVersionOf(root) ?? (isKindImplied ? typeMeta?.apiVersion : undefined),
    kind: kind ?? typeMeta?.kind,
    implied: isKindImplied,
    clusterVersion: place.clusterVersion ?? (NAMING_VERSION.has(kind) ? versionIn(root) : undefined),
  })
}

const NAMING_VERSION: ReadonlySet<string | undefined> = new Set(VERSION_PLACES.flatMap(({ kind }) => kind ?? []))

const DEFINITION = /\{\{-?\s*define\s/

/** Checks whether the mapping follows a Helm `define`. The including template may then add apiVersion and kind. */
const isInDefinition = ({ start }: MappingNode, { template, text }: YamlDocument): boolean =>
  template && DEFINITION.test(text.slice(0, start))

/**
 * Returns the object's apiVersion. If template branches offer several, it prefers a stable version with a group,
 * because only old clusters need the others.
 */
function apiVersionOf(root: MappingNode): string | undefined {
  const versions = textsAt(root, 'apiVersion')
  const stable = versions.filter(version => !/(?:alpha|beta)\d+$/.test(version))
  const isOneKind = stable.length > 1 && new Set(textsAt(root, 'kind')).size === 1
  return stable.findLast(version => isOneKind && version !== 'v1') ?? stable.at(-1) ?? versions.at(-1)
}

/** Checks whether any template branch gives the object a third-party apiVersion, such as OpenShift's or Cilium's. */
export const canBeForeignObject = ({ root }: KubernetesObject): boolean =>
  textsAt(root, 'apiVersion').some(version => version.includes('.') && !version.includes('.k8s.io/'))

/** Returns a key's string values. There are several if the key appears in several branches of a template. */
function textsAt(root: MappingNode, key: string): string[] {
  const values = root.open
    ? root.entries.flatMap(entry => (keyName(entry.key) === key ? [entry.value] : []))
    : [fieldOf(root, key)?.value]
  return values.map(deref).flatMap(node => {
    const isText = node?.type === 'scalar' && typeof node.value === 'string' && node.value !== ''
    return isText ? [String(node.value)] : []
  })
}

/** Policies that an object contains as a mapping. */
export function findEmbeddedPolicies(object: KubernetesObject): KubernetesObject[] {
  return HOST_PLACES.flatMap(({ kind, path, implied }) => {
    if (kind !== undefined && kind !== object.kind) return []
    const root = deref(nodeAt(object.root, path))
    if (root?.type !== 'mapping') return []
    const place = { ...object, clusterVersion: versionIn(object.root) ?? object.clusterVersion }
    return [objectOf({ root, path: [...object.path, ...path], typeMeta: implied }, place)]
  })
}

/** "v1.34.2", "v1.27.5+rke2r1", "registry.k8s.io/kube-apiserver:v1.33.1" */
const VERSION = /(?:^|:)v?1\.(\d{1,3})(?![\w])/

/** The Kubernetes version that an object names for its cluster. */
function versionIn(host: Node | undefined): Minor | undefined {
  const root = deref(host)
  if (root?.type !== 'mapping') return undefined
  const kinds = textsAt(root, 'kind')
  for (const { kind, path } of VERSION_PLACES) {
    const node = kind === undefined || kinds.includes(kind) ? deref(nodeAt(root, path)) : undefined
    const [, minor] = (node?.type === 'scalar' && VERSION.exec(node.text)) || []
    if (minor !== undefined) return Math.min(Number(minor), NEWEST)
  }
  return undefined
}

/** The Kubernetes version that the document, or the item of a List, names around a path. */
const versionAround = (root: Node | undefined, path: Path): Minor | undefined =>
  versionIn(path[0] === 'items' ? nodeAt(root, path.slice(0, 2)) : root)

/** kubectl's copy of the whole object. Its problems are also those of the object. */
const COPY = 'kubectl.kubernetes.io/last-applied-configuration'

/**
 * Finds objects embedded in strings, such as a policy in a ConfigMap. Only strings that contain one of EMBEDDED_TEXTS
 * are parsed, except kubectl's last-applied-configuration. Strings nested in these objects are not searched.
 */
function objectsInStrings(uri: string, streamDocument: StreamDocument): KubernetesObject[] {
  const { text, root } = streamDocument.document
  const locator = createNodeLocator(root)
  const objects: KubernetesObject[][] = []
  const seenNodes = new Set<Node>()
  for (const marker of EMBEDDED_TEXTS.filter(candidate =>
    searchedTextOf(streamDocument.document).includes(candidate),
  )) {
    for (let offset = text.indexOf(marker); offset >= 0; offset = text.indexOf(marker, offset)) {
      const path = pathAt(root, offset)
      const node = stringAt(locator, path, offset)
      offset = node?.end ?? offset + marker.length
      if (node && !seenNodes.has(node) && path.at(-1) !== COPY)
        objects.push(objectsInString(uri, streamDocument, path, node))
      if (node) seenNodes.add(node)
    }
  }
  return objects.flat()
}

/** The string at the offset; undefined for a key, a comment, and the first of two values of a key. */
function stringAt(locator: NodeLocator, path: Path, offset: number): ScalarNode | undefined {
  const node = locator.nodeAt(path)
  const isThere = node?.type === 'scalar' && node.style !== 'plain' && node.start < offset && offset < node.end
  return isThere ? node : undefined
}

const objectsInString = (uri: string, at: StreamDocument, outerPath: Path, node: ScalarNode): KubernetesObject[] =>
  documentsInString(uri, at, outerPath, node).flatMap(place =>
    objectsIn(place).filter(({ apiVersion, kind }) => apiVersion !== undefined || kind === EMBEDDED_KIND),
  )

function documentsInString(
  uri: string,
  streamDocument: StreamDocument,
  outerPath: Path,
  node: ScalarNode,
): DocumentInFile[] {
  const clusterVersion = versionAround(streamDocument.document.root, outerPath)
  return parseEmbeddedDocuments(streamDocument, node).map(({ document, embedding }) => ({
    uri,
    index: streamDocument.index,
    outer: streamDocument.document,
    document,
    outerPath,
    embedding,
    clusterVersion,
    toRange: span => embeddedRange(embedding, span),
  }))
}

/**
 * Wraps each embedded string that contains only a rule list (see RULE_LISTS) in a synthetic object with a "rules" key.
 */
function ruleListsIn(uri: string, streamDocument: StreamDocument): KubernetesObject[] {
  return RULE_LISTS.flatMap(({ path, implied: impliedType }) => {
    if (!searchedTextOf(streamDocument.document).includes(String(path.at(-1)))) return []
    const node = deref(nodeAt(streamDocument.document.root, path))
    if (node?.type !== 'scalar') return []
    return documentsInString(uri, streamDocument, path, node).flatMap(place => {
      const rules = deref(place.document.root)
      if (rules?.type !== 'sequence') return []
      const { start, end } = rules
      const key = { type: 'scalar', style: 'plain', text: 'rules', value: 'rules', start, end: start } as const
      const root: MappingNode = {
        type: 'mapping',
        flow: false,
        open: false,
        start,
        end,
        entries: [{ key, value: rules, start, end }],
      }
      return [objectOf({ root, path: [], typeMeta: impliedType }, { ...place, document: { ...place.document, root } })]
    })
  })
}
