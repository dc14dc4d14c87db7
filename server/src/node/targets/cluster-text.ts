/** Converts kubectl's output for a live cluster to the virtual file that the engine reads. */
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import type { LiveClusterInfo } from '../../workspace/files/source-file.ts'

export interface ServedResource {
  /** With its group: "deployments.apps". */
  name: string
  plural: string
  group: string
  shortNames: string[]
  apiVersion: string
  kind: string
  namespaced: boolean
  isBuiltIn: boolean
}

export interface StoredObject {
  apiVersion?: string
  kind?: string
  metadata?: { name?: string; namespace?: string }
}

/** The table of "kubectl api-resources", which has no JSON before 1.33. The column of short names can be empty. */
export const parseApiResourcesTable = (table: string): ServedResource[] =>
  table.split('\n').flatMap(line => {
    const [plural = '', ...columns] = line.trim().split(/\s+/)
    const [kind, namespaced, apiVersion, short] = columns.reverse()
    if (kind === undefined || apiVersion === undefined) return []
    const group = apiVersion.replace(/\/?[^/]*$/, '')
    const name = group === '' ? plural : `${plural}.${group}`
    const names = { name, plural, group, shortNames: short?.split(',') ?? [], apiVersion, kind }
    return { ...names, namespaced: namespaced === 'true', isBuiltIn: isBuiltInGroup(group) }
  })

/**
 * Synthesizes minimal CRDs from API discovery, which every user can read and which is much smaller than the real CRDs.
 */
export const definitionsFromDiscovery = (served: readonly ServedResource[]): StoredObject[] =>
  served
    .filter(({ isBuiltIn }) => !isBuiltIn)
    .map(({ name, group, plural, kind, shortNames, namespaced }) => ({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name },
      spec: { group, names: { plural, kind, shortNames }, scope: namespaced ? 'Namespaced' : 'Cluster' },
    }))

/** Large fields that no answer needs, and that are dropped. */
const UNUSED: ReadonlySet<string> = new Set(['kubectl.kubernetes.io/last-applied-configuration'])

/** One List as JSON, and the line on which each object starts. */
export function printObjectsAsList(objects: readonly StoredObject[]): {
  text: string
  places: LiveClusterInfo['places']
} {
  const texts = objects.map(object => JSON.stringify(object, (key, value) => (UNUSED.has(key) ? undefined : value), 1))
  let next = 1
  const places = objects.map(({ kind, metadata: { namespace, name } = {} }, i) => {
    const line = next
    next += texts[i]?.split('\n').length ?? 0
    return { line, title: `${kind} ${namespace ? `${namespace}/` : ''}${name}` }
  })
  // Escapes template delimiters such as "{{", so that the parser does not treat stored values as templates. In this
  // JSON, they only occur in strings.
  const items = texts.join(',\n').replace(/\{(?=[{%#])|\$(?=[{(])/g, sign => (sign === '{' ? '\\u007b' : '\\u0024'))
  return { text: `{"apiVersion": "v1", "kind": "List", "items": [\n${items}\n]}\n`, places }
}
