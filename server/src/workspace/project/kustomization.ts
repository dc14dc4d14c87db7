import type { RemoteResources } from '../../api/download.ts'
import { isKustomization } from '../../base/file-names.ts'
import { hasAmbiguousLogin } from '../../base/hide-credentials.ts'
import type { Reuse } from '../../base/reuse.ts'
import type { Gap } from '../../cluster/gap.ts'
import type { AddedLabels, KubernetesObject } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { createTextObject } from '../../objects/text-object.ts'
import { documentAsObject } from '../../objects/whole-object.ts'
import type { Change } from '../../yaml/change.ts'
import type { Path } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { resolvePath } from '../files/paths.ts'
import { versionInput } from '../targets/gap-inputs.ts'
import { createGapForSource } from '../targets/resource.ts'
import { nameSource } from '../targets/source-name.ts'

/** A parsed kustomization.yaml. All paths are normalized by `resolvePath`. */
export interface Kustomization {
  folder: string
  /** "" if it sets none. */
  namespace: string
  prefix: string
  suffix: string
  labels: readonly AddedLabels[]
  annotations: AddedLabels['added']
  /** The names in "vars". */
  vars: readonly string[]
  /** The included files and folders. */
  resources: readonly string[]
  /** The folders of components, which can change all resources of this kustomization. */
  components: readonly string[]
  /** The files and folders in comments such as "#- ../network-policy", which users can enable. */
  commented: readonly string[]
  /** Those of `commented` that are under a key for patches. */
  commentedPatches: readonly string[]
  /** The files with patches and other changes. */
  patches: readonly string[]
  hasGeneratorPlugins: boolean
  /** The gaps for remote resources and components. */
  remote: readonly Gap[]
  isComponent: boolean
  object: KubernetesObject
  /**
   * Set if Flux or Argo CD edited the kustomization. `patches` is the struct whose "patches" are appended. Several
   * applications can edit one folder, so each has its own cache.
   */
  edit?: { object: KubernetesObject; patches: StructReader; reuse: Reuse }
}

export const emptyKustomization = (folder: string, object: KubernetesObject): Kustomization => ({
  folder,
  object,
  namespace: '',
  prefix: '',
  suffix: '',
  vars: [],
  isComponent: false,
  labels: [],
  annotations: [],
  resources: [],
  components: [],
  commented: [],
  commentedPatches: [],
  patches: [],
  hasGeneratorPlugins: false,
  remote: [],
})

export function readKustomization({ uri, document }: SourceDocument): Kustomization[] {
  if (!isKustomization(uri)) return []
  const isBroken = document.document.problems.length > 0
  const object = documentAsObject(uri, document) ?? (isBroken ? createTextObject(uri, document) : undefined)
  return object ? [toKustomization(object)] : []
}

/**
 * Reads a kustomization.yaml. List items that are commented out are kept too, because they show which files are
 * disabled.
 */
export function toKustomization(object: KubernetesObject): Kustomization {
  const { uri } = object
  const rawFields = asRecord(nodeToValue(object.root))
  // kustomize ignores the case of keys.
  const fields = new Map(
    Object.entries(rawFields)
      .reverse()
      .map(([key, value]) => [key.toLowerCase(), value]),
  )
  const field = (key: string) => fields.get(key.toLowerCase())
  const listPaths = (keys: readonly string[]) => [...new Set(keys.flatMap(key => readLocalPaths(field(key), uri)))]
  const commentedItems = listCommentedItems(object)
  return {
    folder: resolvePath(uri, '..'),
    namespace: asText(field('namespace')),
    prefix: asText(field('namePrefix')),
    suffix: asText(field('nameSuffix')),
    labels: readLabels(rawFields, object),
    annotations: toPairs(field('commonAnnotations')),
    vars: asList(field('vars')).map(item => asText(asRecord(item).name)),
    resources: listPaths(['resources', 'bases']),
    components: listPaths(['components']),
    commented: commentedItems.map(({ path }) => path),
    commentedPatches: commentedItems.flatMap(({ key, path }) => (TRANSFORMER_FIELDS.includes(key) ? path : [])),
    patches: listPaths(TRANSFORMER_FIELDS),
    hasGeneratorPlugins: asList(rawFields.generators).length > 0,
    remote: listRemoteGaps(field, object),
    isComponent: rawFields.kind === 'Component',
    object,
  }
}

/** Lists the paths in list items that are commented out, each with the key above it, which can be a comment too. */
function listCommentedItems({ uri, document, root }: KubernetesObject): { key: string; path: string }[] {
  const keys = [
    ...root.entries.map(({ key }) => ({ start: key.start, name: key.type === 'scalar' ? key.text : '' })),
    ...document.comments.flatMap(({ text, start }) => {
      const name = /^# ?([a-z]\w*): *$/.exec(text)?.[1] ?? ''
      return [...TRANSFORMER_FIELDS, 'resources', 'bases', 'components'].includes(name) ? { start, name } : []
    }),
  ].sort((a, b) => a.start - b.start)
  return document.comments.flatMap(({ text, start }) => {
    const path = /^# *- +(?:path: +)?([\w./-]+) *$/.exec(text)?.[1]
    if (path === undefined) return []
    return { key: keys.findLast(key => key.start < start)?.name ?? '', path: resolvePath(uri, `../${path}`) }
  })
}

/**
 * Resolves the local paths in a list whose items are strings or mappings with "path". Skips URLs and inline patches.
 */
const readLocalPaths = (list: unknown, uri: string): string[] =>
  asList(list).flatMap(item => {
    const path = typeof item === 'string' ? item : asText(asRecord(item).path)
    return path === '' || path.includes('\n') || REMOTE.test(path) ? [] : [resolvePath(uri, `../${path}`)]
  })

/** Lists the items of these fields that name a local file or folder, with their places. */
export function listPathItems({ object }: Kustomization, keys: readonly string[]): { path: string; at: Path }[] {
  const fields = createReader(object.root, [])
  return keys
    .flatMap(key => fields.items(key))
    .flatMap(({ node, path: at }) => readLocalPaths([nodeToValue(node)], object.uri).map(path => ({ path, at })))
}

/** Lists the gaps for a kustomization's remote resources and components. */
function listRemoteGaps(field: (key: string) => unknown, object: KubernetesObject): Gap[] {
  return ['resources', 'bases', 'components'].flatMap(key =>
    asList(field(key))
      .map(asText)
      .flatMap((url, index) => {
        if (!REMOTE.test(url)) return []
        // A component changes its parent's resources, so it cannot be downloaded and built alone.
        const gap = createRemoteGap(url, key === 'components' ? undefined : toRemoteResources(url))
        return { ...gap, object, at: [key, index] }
      }),
  )
}

/** All files and folders that a kustomization needs. */
export const listKustomizationInputs = ({ resources, components, patches }: Kustomization): string[] => [
  ...resources,
  ...components,
  ...patches,
]

const createRemoteGap = (url: string, source: RemoteResources | undefined): Gap => ({
  ...createGapForSource(nameSource({ type: 'url', url }), { type: 'remote', source }),
  name: nameSource({ type: 'url', url }),
  // The id hides the text before an ambiguous "@", which may be the host and path, so compare the full URL in that
  // case.
  inputs: [
    versionInput(readRevision(url)),
    ...(hasAmbiguousLogin(url) ? [{ name: 'url', title: 'the URL', text: url }] : []),
  ],
})

/** "ref" wins over "version": kustomize 5.7, api/internal/git/repospec.go. */
const readRevision = (url: string): string =>
  /[?&]ref=([^&]+)/.exec(url)?.[1] ?? /[?&]version=([^&]*)/.exec(url)?.[1] ?? ''

const toRemoteResources = (url: string): RemoteResources | undefined =>
  hasPlaceholder(url) || url.includes('${') ? undefined : { type: 'resources', url }

/** URLs and Git repositories. */
const REMOTE = /:|^github\.com\/|\?ref=/

/** Fields that change parts of objects. */
export const TRANSFORMER_FIELDS = [
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'replacements',
  'transformers',
  'configurations',
]

/**
 * Reads "labels" and "commonLabels", in the order in which kustomize adds them. Labels that also go into selectors come
 * with `selectorOptOutEdits`: the edits to kustomization.yaml with which a fix keeps them out of selectors.
 */
function readLabels(rawFields: Record<string, unknown>, object: KubernetesObject): AddedLabels[] {
  const keyOf = (field: string) =>
    Object.keys(rawFields).find(key => key.toLowerCase() === field.toLowerCase()) ?? field
  const listKey = keyOf('labels')
  const commonKey = keyOf('commonLabels')
  const labelSets = asList(rawFields[listKey]).map((item, index): AddedLabels => {
    const { pairs, includeSelectors, includeTemplates } = asRecord(item)
    if (includeSelectors !== true)
      return { to: includeTemplates === true ? 'templates' : 'objects', added: toPairs(pairs) }
    const selectorOptOutEdits = [{ op: 'remove' as const, path: [listKey, index, 'includeSelectors'] }]
    return {
      to: 'selectors',
      added: toPairs(pairs),
      source: { object, path: [listKey, index, 'pairs'], selectorOptOutEdits },
    }
  })
  const commonPairs = toPairs(rawFields[commonKey])
  const item = { pairs: Object.fromEntries(commonPairs) }
  const addition: Change =
    listKey in rawFields
      ? { op: 'append', path: [listKey], value: item }
      : { op: 'insert', path: [], key: listKey, value: [item] }
  const selectorOptOutEdits: Change[] = [{ op: 'remove', path: [commonKey] }, addition]
  const commonLabelSet: AddedLabels = {
    to: 'selectors',
    added: commonPairs,
    source: { object, path: [commonKey], selectorOptOutEdits },
  }
  return [...labelSets, commonLabelSet].filter(labels => labels.added.length > 0)
}

const toPairs = (pairs: unknown) => Object.entries(asRecord(pairs)).map(([key, value]) => [key, asText(value)] as const)

const asList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

const asRecord = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? { ...value } : {}

const asText = (value: unknown): string => (typeof value === 'string' ? value : '')
