/** Reads the patches that a kustomization lists, from its own text and from files. */

import { memoizeByObject, memoizeLast } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { createTextObject } from '../../objects/text-object.ts'
import { isDeepTree } from '../../yaml/deep.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { Path } from '../../yaml/path.ts'
import type { Node } from '../../yaml/tree.ts'
import { mayHaveDeployer } from '../files/deployers.ts'
import { withoutPlaceholders } from '../files/literal.ts'
import { resolvePath } from '../files/paths.ts'
import type { Kustomization } from '../project/kustomization.ts'
import type { Project } from '../project/project.ts'
import type { AppliedPatch, Resource } from '../targets/resource.ts'

/** An item of "patches", "replacements" or "transformers": one document in a file or in the kustomization. */
export interface Patch {
  /** The path of the patch file if it is missing or too large, so that the patch may apply to any object. */
  unreadPath?: string | undefined
  /** undefined if it cannot be read. */
  root: Node | undefined
  /** The item, with "target" and "options". */
  item: StructReader
  /** The kustomization, application or transformer that has the item. */
  listedIn: KubernetesObject
  /** The object that contains the patch's text, at the path `at`. */
  object: KubernetesObject
  at: Path
}

interface PatchSources extends Pick<Project, 'documentsAt' | 'read'> {
  /** The objects that the kustomization in a folder builds. */
  builtAt?(path: string): readonly KubernetesObject[] | undefined
}

/** Yields the patches in one field of a kustomization. It is lazy, because many items can name the same large file. */
export function* readPatches(
  { object }: Pick<Kustomization, 'object'>,
  key: string,
  project: PatchSources,
  list = createReader(object.root, []),
): Generator<Patch> {
  for (const { node, path } of list.items(key)) {
    const item = createReader(node, path)
    const listing = { item, listedIn: object }
    const text = node.type === 'scalar' ? node.text : item.text('patch') || item.text('path')
    const isInline = /[:\n]/.test(text)
    const builtObjects = isInline ? undefined : project.builtAt?.(resolvePath(object.uri, `../${text}`))
    if (builtObjects) {
      for (const builtObject of builtObjects) yield { ...listing, root: builtObject.root, object: builtObject, at: [] }
      continue
    }
    const documents = isInline ? parseInlinePatch(text, object, path) : readPatchFile(text, object, project)
    // The editor stores files without supported objects as empty text. Such a patch only matters if it has a target.
    if (documents.every(({ document }) => document.text === '')) {
      const isUnread = text !== '' && documents.length === 0
      yield {
        ...listing,
        root: text === '' ? node : undefined,
        object,
        at: path,
        unreadPath: isUnread ? text : undefined,
      }
    }
    for (const patchDocument of documents) yield* toPatches(patchDocument, listing)
  }
}

/**
 * Reads the inline patch of a PatchTransformer, which has the same fields as an item of "patches". One with "path" is
 * not read, because that file is no known input of the build.
 */
export const readPatchOfTransformer = memoizeByObject(({ root, object, at }: Patch): Patch[] => {
  const transformer = createReader(root, at)
  return parseInlinePatch(transformer.text('patch'), object, [...at, 'patch']).flatMap(document =>
    toPatches(document, { item: transformer, listedIn: object }),
  )
})

type PatchDocument = Pick<Patch, 'object' | 'at'> & { document: YamlDocument }

/** Flux adds the same patches to hundreds of Kustomizations. */
const parsePatchText = memoizeLast(text => parseStream(text), 200)

const parseInlinePatch = (text: string, object: KubernetesObject, at: Path): PatchDocument[] =>
  parsePatchText(text).documents.map(({ document }) => ({
    document: object.document.template ? document : withoutPlaceholders(document),
    object,
    at,
  }))

const readPatchFile = (
  path: string,
  kustomization: KubernetesObject,
  { documentsAt, read }: Pick<Project, 'documentsAt' | 'read'>,
): PatchDocument[] =>
  documentsAt(resolvePath(kustomization.uri, `../${path}`)).map(({ uri, document }) => ({
    // As in `Project.resourcesAt`, variables in Flux and Argo CD objects are literal text.
    document: mayHaveDeployer(document.document.text)
      ? withoutPlaceholders(document.document)
      : read(document.document),
    object: createTextObject(uri, document),
    at: [],
  }))

/** Converts a document into one patch, or into one patch per item if it is a List. */
function toPatches(
  { document: { root, problems }, object, at }: PatchDocument,
  listing: Pick<Patch, 'item' | 'listedIn'>,
): Patch[] {
  if (!root || root.type === 'scalar') return []
  if (problems.length > 0 || isDeepTree(root)) return [{ ...listing, root: undefined, object, at }]
  const fields = createReader(root, at)
  if (!fields.text('kind').endsWith('List')) return [{ ...listing, root, object, at }]
  return fields.items('items').map(({ node, path }) => ({ ...listing, root: node, object, at: path }))
}

/** Records that a patch applies to a resource. Call it before the patch changes the resource. */
export function withPatchRecorded(
  resource: Resource,
  { listedIn, item }: Patch,
  details: Omit<AppliedPatch, 'listedIn' | 'at' | 'root' | 'isObjectKnown'>,
): Resource {
  const { root, changedBy } = resource.object
  const applied = { ...details, listedIn, at: item.path, root, isObjectKnown: changedBy === undefined }
  return { ...resource, appliedPatches: [...(resource.appliedPatches ?? []), applied] }
}
