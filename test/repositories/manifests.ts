/** Parses the expected side of a comparison, without Whichrule's own parser. */
import { parseAllDocuments, type ScalarTag, type Tags } from 'yaml'
import type { Fields } from '../cluster/kustomize/objects.ts'

/** Kubernetes reads YAML 1.1, but keeps dates, times such as 12:30, and a single period as strings. */
function adjustTags(tags: Tags): Tags {
  const period: ScalarTag = { tag: 'tag:yaml.org,2002:str', default: true, test: /^\.$/, resolve: text => text }
  return [
    period,
    ...tags.filter(tag => typeof tag === 'string' || !(tag.tag.endsWith(':timestamp') || tag.format === 'TIME')),
  ]
}

/** Returns the objects of a YAML stream. A list is replaced by its items. */
export function parseObjects(text: string): Fields[] {
  const documents = parseAllDocuments(text, { version: '1.1', uniqueKeys: false, customTags: adjustTags })
  return documents.flatMap(document => unwrapList(document.toJS({ maxAliasCount: -1 })))
}

function unwrapList(value: Fields | null): Fields[] {
  if (typeof value?.kind !== 'string') return []
  if (!value.kind.endsWith('List') || !Array.isArray(value.items)) return [value]
  // The items of a typed list, such as a PodList, need no kind.
  const kind = value.kind.replace(/List$/, '')
  return value.items.flatMap(item => unwrapList({ kind, ...item }))
}
