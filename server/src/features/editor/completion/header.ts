import type { Analyzer } from '../../../analyzers/contract/analyzer.ts'
import { analyzers } from '../../../analyzers/index.ts'
import { groupOfApiVersion } from '../../../cluster/pod-places.ts'
import { fieldsOf } from '../../../yaml/fields.ts'
import type { MappingNode, Node } from '../../../yaml/tree.ts'
import { MARK } from './completion.ts'

/** The fields that identify an object's type. */
const HEADER_KEYS = ['apiVersion', 'kind'] as const

type HeaderKey = (typeof HEADER_KEYS)[number]

/** The apiVersion and kind that have been typed so far. */
export type WrittenHeader = { readonly [K in HeaderKey]?: string | undefined }

/** The supported combinations of apiVersion and kind, each with its analyzer. */
const SERVED = analyzers.flatMap(analyzer => [
  ...[analyzer, ...(analyzer.detection.builtInKinds ?? [])].flatMap(({ group, kinds: names }) =>
    names.map(name => ({ apiVersion: group === '' ? 'v1' : `${group}/v1`, kind: name, of: analyzer })),
  ),
  ...(analyzer.detection.customKinds ?? []).flatMap(({ apiVersions = {} }) =>
    Object.entries(apiVersions).map(([kind, apiVersion]) => ({ apiVersion, kind, of: analyzer })),
  ),
])

const isWritten = (text: string | undefined): text is string => !!text && !text.includes(MARK)

/**
 * Returns the combinations of apiVersion and kind that match the typed header. If the typed version is not served,
 * falls back to its whole API group.
 */
function servedWith({ apiVersion, kind }: WrittenHeader) {
  const matchingHeaders = SERVED.filter(
    served =>
      (!isWritten(apiVersion) || groupOfApiVersion(apiVersion) === groupOfApiVersion(served.apiVersion)) &&
      (!isWritten(kind) || kind === served.kind),
  )
  const exact = matchingHeaders.filter(served => served.apiVersion === apiVersion)
  return exact.length > 0 ? exact : matchingHeaders
}

/** Returns the analyzers that can handle an object with this partial header. */
export const findAnalyzersForHeader = (header: WrittenHeader): Set<Analyzer> =>
  new Set(servedWith(header).map(({ of }) => of))

export const findApiVersionsForHeader = (header: WrittenHeader): string[] =>
  servedWith(header).map(served => served.apiVersion)

/**
 * Guesses from the API group whether an object without a kind will be supported. The core group is excluded, because it
 * has too many unsupported kinds.
 */
export const hasSupportedGroup = ({ apiVersion, kind }: WrittenHeader): boolean =>
  isWritten(apiVersion) &&
  groupOfApiVersion(apiVersion) !== '' &&
  !isWritten(kind) &&
  servedWith({ apiVersion }).length > 0

/** Suggests the apiVersions that match the typed kind, or the kinds that match the typed apiVersion. */
export const suggestHeaderValues = (key: HeaderKey, header: WrittenHeader): string[] => [
  ...new Set(servedWith({ ...header, [key]: undefined }).map(served => served[key])),
]

export const isHeaderKey = (key: unknown): key is HeaderKey => HEADER_KEYS.some(known => known === key)

/** The header fields that a mapping lacks; undefined if it has other fields. A key at the cursor does not count yet. */
export function findMissingHeaderKeys(
  root: MappingNode | undefined,
  isAtCursor: (key: Node) => boolean = () => false,
): HeaderKey[] | undefined {
  const written = root ? fieldsOf(root).all.filter(({ entry }) => !isAtCursor(entry.key)) : []
  const keys = written.map(({ key }) => key)
  return keys.every(isHeaderKey) ? HEADER_KEYS.filter(key => !keys.includes(key)) : undefined
}
