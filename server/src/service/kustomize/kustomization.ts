import type { AddedLabels } from '../../objects/object.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import type { Span } from '../../yaml/tree.ts'
import { toValue } from '../../yaml/value.ts'
import type { PlacedDocument } from '../placed-documents.ts'

/** The parts of a kustomization.yaml that say what happens to other files. All paths are as `pathOf` returns them. */
export interface Kustomization {
  folder: string
  /** "" if it sets none. */
  namespace: string
  prefix: string
  suffix: string
  labels: readonly AddedLabels[]
  /** The files and folders that it takes in, including components and patches. */
  files: readonly string[]
  patches: readonly string[]
  /** The folders of components, which change everything that this kustomization takes in. */
  components: readonly string[]
  /** The URLs and Git repositories from which it downloads resources. */
  remote: readonly string[]
  /** The text of its patches: those that it contains, and the targets of all. */
  patchText: string
}

export const KUSTOMIZATION_FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']

export const isKustomization = (uri: string): boolean =>
  KUSTOMIZATION_FILES.includes(uri.slice(uri.lastIndexOf('/') + 1))

export function readKustomization({ uri, document }: PlacedDocument): Kustomization[] {
  const root = isKustomization(uri) ? deref(document.document.root) : undefined
  if (root?.type !== 'mapping') return []
  const written = toValue(root) as Record<string, unknown>
  const pathsIn = (key: string): string[] =>
    listOf(written[key]).flatMap(one => {
      const path = typeof one === 'string' ? one : textOf(fieldsOf(one).path)
      // Patches can also be written into the list.
      return path === '' || path.includes('\n') || REMOTE.test(path) ? [] : [pathOf(uri, `../${path}`)]
    })
  const patches = [...new Set(PATCHES.flatMap(pathsIn))]
  const taken = RESOURCES.flatMap(key => listOf(written[key]).map(textOf))
  return [
    {
      folder: pathOf(uri, '..'),
      namespace: textOf(written.namespace),
      prefix: textOf(written.namePrefix),
      suffix: textOf(written.nameSuffix),
      labels: labelsIn(written),
      files: [...new Set([...RESOURCES.flatMap(pathsIn), ...patches])],
      patches,
      components: [...new Set(pathsIn('components'))],
      remote: taken.filter(path => REMOTE.test(path)),
      patchText: PATCHES.map(key => textIn(document, fieldOf(root, key)?.value)).join('\n'),
    },
  ]
}

const textIn = ({ document }: StreamDocument, span: Span | undefined): string =>
  span === undefined ? '' : document.text.slice(span.start, span.end)

const RESOURCES = ['resources', 'bases', 'components']

/** URLs and Git repositories. */
const REMOTE = /:|^github\.com\/|\?ref=/

/** Fields that change parts of objects. */
const PATCHES = ['patches', 'patchesStrategicMerge', 'patchesJson6902', 'replacements', 'transformers']

function labelsIn({ labels, commonLabels }: Record<string, unknown>): AddedLabels[] {
  return [...listOf(labels), { pairs: commonLabels, includeSelectors: true }]
    .map(fieldsOf)
    .flatMap(({ pairs, includeSelectors, includeTemplates }) => {
      const added = Object.entries(fieldsOf(pairs)).map(([key, value]) => [key, textOf(value)] as const)
      const to = includeSelectors === true ? 'selectors' : includeTemplates === true ? 'templates' : 'objects'
      return added.length === 0 ? [] : [{ to, added }]
    })
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])

const fieldsOf = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? { ...value } : {}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')

/** The path of a URI, without encoding, or of a file relative to it: "overlays/prod" and "../../base" to "base". */
export function pathOf(uri: string, relative = ''): string {
  const path: string[] = []
  for (const step of [...decoded(uri).split('/'), ...relative.split('/').filter(one => one !== '')]) {
    if (step === '..' && path.length > 0 && path.at(-1) !== '..') path.pop()
    else if (step !== '.') path.push(step)
  }
  return path.join('/')
}

function decoded(uri: string): string {
  try {
    return decodeURIComponent(uri)
  } catch {
    return uri
  }
}
