/** Builds the objects that an installer applies without a chart, such as the roles of Terraform. */

import { objectsOfDocument } from '../../analyzers/objects.ts'
import { ROLES_AND_BINDINGS } from '../../analyzers/rbac/reads.ts'
import { EKS_API_VERSION } from '../../base/cloud-grants.ts'
import { type Gap, type GapScope, IN_ALL_NAMESPACES, IN_TARGET, scopeOfDestination } from '../../cluster/gap.ts'
import { CONNECTION_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import type { InstalledManifest } from '../../installers/plan.ts'
import { applyToNamespace } from '../../objects/applied-to.ts'
import { createKubernetesObject, type KubernetesObject, type WrittenSpan } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { keyName } from '../../yaml/key.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import { elidePlaceholders, hasPlaceholder } from '../../yaml/placeholder.ts'
import type { Node, Span } from '../../yaml/tree.ts'
import { doubtOfUnknown } from '../charts/deciding-values.ts'
import { findWrittenSpan } from '../charts/rendered-objects.ts'
import type { Project } from '../project/project.ts'
import { type Resource, readObjectName, toResource, withRoot, withUnknownChange } from '../targets/resource.ts'
import type { Applied } from './application.ts'

const DECIDING_KINDS = [...ROLES_AND_BINDINGS, ...CONNECTION_POLICY_KINDS, 'CSIDriver', 'Namespace']

/** Such an object is a gap if it is not fully known. Any other object keeps its placeholders. */
export const isDecidingKind = ({ kind = '' }: KubernetesObject): boolean => DECIDING_KINDS.includes(kind)

const hasUnknownType = ({ kind, apiVersion, document }: KubernetesObject): boolean =>
  !kind || hasPlaceholder(`${kind}${apiVersion}`) || document.problems.length > 0

/** Maps a generated object to the place where its installer writes it. */
function placeObject(
  object: KubernetesObject,
  whole: WrittenSpan,
  findSource: (span: Span) => WrittenSpan | undefined,
) {
  const { uri, index, outer } = whole.object
  const sourceOf = (span: Span) => findSource(span) ?? whole
  const rendered = {
    needsValues: false,
    template: object.document.text,
    documents: () => new Set([outer]),
    sourceLines: () => [whole],
    sourceOf,
  }
  const toRange = (span: Span) =>
    whole.object.toRange((sourceOf(span).object.outer === outer ? sourceOf(span) : whole).span)
  return toResource(createKubernetesObject({ ...object, uri, index, outer, rendered, toRange }))
}

/** Returns undefined unless the text has an object. As for kubectl_manifest, only its first document counts. */
export function readManifestObjects(
  { content, origin, unknown }: InstalledManifest,
  { fileAt, resourcesAt }: Project,
): Resource[] | undefined {
  const stream = 'file' in content ? fileAt(content.file.path)?.stream() : parseStream(content.text)
  const at = stream?.documents.find(({ document }) => document.root)
  // A lone placeholder leaves the document empty.
  if (!at) return unknown ? undefined : []
  if ('file' in content) return resourcesAt(content.file.path).filter(({ object }) => object.outer === at.document)
  const whole = findWrittenSpan(origin, fileAt)
  const objects = objectsOfDocument(origin.file.path, at).filter(({ outerPath }) => outerPath.length === 0)
  if (!whole || objects.length === 0 || objects.some(hasUnknownType)) return undefined
  const findSource = ({ start }: Span) => findWrittenSpan(content.originOf(at.offset + start), fileAt)
  return objects.map(object => placeObject(object, whole, findSource))
}

/**
 * Whether something is unknown that a placeholder cannot stand for. It can for a label's value, and for the name of a user
 * or group, unless `isStrict` is set. Annotations never count.
 */
function hasUnknownField(node: Node, path: readonly string[], isStrict = false): boolean {
  if (path.join('.') === 'metadata.annotations') return false
  if (node.type === 'scalar')
    return hasPlaceholder(node.text) && (isStrict || path[1] !== 'labels' || path.length !== 3)
  if (node.type === 'sequence') return node.items.some(({ value }) => hasUnknownField(value, path, isStrict))
  if (node.type !== 'mapping') return false
  const isHuman =
    !isStrict && path.join() === 'subjects' && ['User', 'Group'].includes(createReader(node, []).text('kind'))
  return node.entries.some(({ key, value }) => {
    const name = keyName(key) ?? ''
    return hasPlaceholder(name) || (!(isHuman && name === 'name') && hasUnknownField(value, [...path, name], isStrict))
  })
}

function findScope(object: KubernetesObject): GapScope {
  const { kind = '', root } = object
  const { name, namespace } = readObjectName(object)
  const reader = createReader(root, [])
  const accounts = reader
    .structs('subjects')
    .map(subject => (subject.text('kind') === 'ServiceAccount' ? subject.text('name') : ''))
  const hasKnownAccounts = accounts.length > 0 && accounts.every(account => account !== '' && !hasPlaceholder(account))
  const policyTypes = reader.struct('spec')?.texts('policyTypes') ?? []
  return {
    ...scopeOfDestination(kind === 'Namespace' ? name : namespace, IN_ALL_NAMESPACES),
    kinds: [kind],
    ...(hasKnownAccounts && { accounts }),
    ...(policyTypes.length > 0 && !policyTypes.some(hasPlaceholder) && { policyTypes }),
  }
}

export function buildManifest(manifest: InstalledManifest, project: Project): Applied {
  const { id, origin, content, unknown } = manifest
  const isFile = 'file' in content
  // The provider sends an object without a namespace to "default", whatever a request is about.
  const resources = readManifestObjects(manifest, project)?.map(resource =>
    resource.object.apiVersion === EKS_API_VERSION
      ? resource
      : withRoot(resource, applyToNamespace(resource.object, 'default').root),
  )
  const files = isFile ? [content.file.path] : []
  if (resources && !unknown) return { resources, gaps: [], files }
  const toGap = (title: string, scope: GapScope, key = id): Gap => ({
    id: `manifest ${key}`,
    title: elidePlaceholders(title),
    ...(unknown ? doubtOfUnknown(unknown) : { why: 'invalid-yaml' }),
    origin: unknown?.why === 'invalid' ? (unknown.origin ?? origin) : origin,
    cause: { type: 'unsupported' },
    scope,
    isForAnyRow: scope.kinds !== undefined,
    inputs: [{ name: 'definition', title: '', text: unknown?.text ?? (isFile ? '' : content.text) }],
  })
  if (!resources || !unknown) return { resources: [], gaps: [toGap('the manifest', IN_ALL_NAMESPACES)], files }
  const parts = resources.map(resource => {
    const { object } = resource
    const { name, namespace } = readObjectName(object)
    const title = `${object.kind} ${name}`
    // Renaming a resource does not change its object.
    const key = hasPlaceholder(name + namespace) ? `${id} ${title}` : `${namespace} ${title}`
    if (!isDecidingKind(object))
      return { resource: unknown.affectsAllObjects ? withUnknownChange(resource, unknown.title) : resource }
    if (unknown.affectsAllObjects || hasUnknownField(object.root, []))
      return { gap: toGap(title, findScope(object), key) }
    // The object shows its placeholder, but only a gap lets a diff see that it stands for something else.
    const gap = { ...toGap(title, { ...IN_TARGET, kinds: [] }, key), isOnlyForDiff: true }
    return { resource, gap: hasUnknownField(object.root, [], true) ? gap : undefined }
  })
  return {
    resources: parts.flatMap(({ resource }) => resource ?? []),
    gaps: parts.flatMap(({ gap }) => gap ?? []),
    files,
  }
}
