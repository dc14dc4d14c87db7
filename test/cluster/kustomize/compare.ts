/** Compares the objects of two builds in every field. A field that is null counts as absent. */

import type { Build, Resource } from '../../../server/src/workspace/targets/resource.ts'
import { canBecomeText, displayText, hasPlaceholder, PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { nodeToValue } from '../../../server/src/yaml/value.ts'
import type { Difference } from '../differences.ts'
import type { Fields } from './objects.ts'

export interface BuiltObject {
  readonly fields: Fields
  /** Whether Whichrule says that the object is changed in an unknown way. */
  readonly isMarked: boolean
}

export interface Comparison {
  readonly differences: readonly Difference[]
  /** The number of objects that the real program builds. */
  readonly total: number
  /** The number of objects that have no exemption other than a hash. */
  readonly exact: number
}

const HASH = /-[2456789bcdfghkmt]{10}$/
const UNKNOWN_HASH = `-${PLACEHOLDER}`

const isMap = (value: unknown): value is Fields => typeof value === 'object' && value !== null && !Array.isArray(value)
const asMap = (value: unknown): Fields => (isMap(value) ? value : {})
const show = (value: unknown): string => displayText(JSON.stringify(value ?? undefined) ?? 'nothing')

/** An unknown hash only fits a hash, so it does not hide a missing name suffix. */
function fitsText(ours: string, theirs: string): boolean {
  if (!ours.endsWith(UNKNOWN_HASH)) return canBecomeText(ours, theirs)
  return HASH.test(theirs) && canBecomeText(ours.slice(0, -UNKNOWN_HASH.length), theirs.replace(HASH, ''))
}

function fits(ours: unknown, theirs: unknown): boolean {
  if (typeof ours === 'string' && hasPlaceholder(ours)) return fitsText(ours, String(theirs ?? ''))
  return (ours ?? null) === (theirs ?? null)
}

function compareValues(ours: unknown, theirs: unknown, path: string): Difference[] {
  if (Array.isArray(ours) && Array.isArray(theirs) && ours.length === theirs.length)
    return ours.flatMap((item, i) => compareValues(item, theirs[i], `${path}[${i}]`))
  if (isMap(ours) && isMap(theirs))
    return Object.keys({ ...ours, ...theirs }).flatMap(key => compareValues(ours[key], theirs[key], `${path}.${key}`))
  return fits(ours, theirs) ? [] : [{ case: path, whichrule: show(ours), real: show(theirs) }]
}

/** Both ways to write the data of a Secret give the same object in a cluster, and so does leaving out its usual type. */
function normalize(object: Fields): Fields {
  if (object.kind !== 'Secret') return object
  const { data, stringData, type = 'Opaque', ...rest } = object
  const decoded = Object.entries(asMap(data)).map(([key, text]) => [
    key,
    hasPlaceholder(String(text)) ? PLACEHOLDER : Buffer.from(String(text), 'base64').toString(),
  ])
  return { ...rest, type, data: { ...Object.fromEntries(decoded), ...asMap(stringData) } }
}

const nameOf = ({ metadata }: Fields): string => String(asMap(metadata).name)
const titleOf = (object: Fields): string => displayText(`${object.kind} ${nameOf(object)}`)

const namespaceOf = ({ metadata }: Fields): unknown => asMap(metadata).namespace

type IsPair = (ours: Fields, theirs: Fields) => boolean
const hasSameName: IsPair = (ours, theirs) => fits(nameOf(ours), nameOf(theirs))
const hasSameIdentity: IsPair = (ours, theirs) =>
  ours.apiVersion === theirs.apiVersion && nameOf(ours) === nameOf(theirs) && namespaceOf(ours) === namespaceOf(theirs)

/** Pairs the objects of a kind by API version, namespace and name, then by name, and then in order, so that a wrong name is reported as one field. */
function pairObjects(ours: readonly BuiltObject[], theirs: readonly Fields[]): Map<Fields, BuiltObject> {
  const pairs = new Map<Fields, BuiltObject>()
  const unpaired = new Set(ours)
  for (const isPair of [hasSameIdentity, hasSameName, () => true])
    for (const their of theirs.filter(object => !pairs.has(object))) {
      const our = [...unpaired].find(({ fields }) => fields.kind === their.kind && isPair(fields, their))
      if (our && unpaired.delete(our)) pairs.set(their, our)
    }
  return pairs
}

const isExact = ({ fields, isMarked }: BuiltObject): boolean =>
  !isMarked && !hasPlaceholder(JSON.stringify(fields).replaceAll(`${UNKNOWN_HASH}"`, '"'))

/** A generated object has its type and its hash outside of its fields. */
function toBuiltObject({ object, hash = '' }: Resource): BuiltObject {
  const { apiVersion, kind, root, changedBy } = object
  const written = asMap(nodeToValue(root))
  const metadata = hash ? { ...asMap(written.metadata), name: nameOf(written) + hash } : written.metadata
  return { fields: { apiVersion, kind, ...written, metadata }, isMarked: changedBy !== undefined }
}

/** Lists the objects that Whichrule's build applies. */
export const listBuiltObjects = ({ resources, generated = [] }: Build): BuiltObject[] =>
  [...resources, ...generated].filter(({ optional }) => optional === undefined).map(toBuiltObject)

export function compareObjects(ours: readonly BuiltObject[], theirs: readonly Fields[]): Comparison {
  const pairs = pairObjects(ours, theirs)
  const paired = [...pairs.values()]
  const missing = theirs.filter(their => !pairs.has(their))
  const extra = ours.filter(our => !our.isMarked && !paired.includes(our))
  const inFields = [...pairs].flatMap(([their, { fields, isMarked }]) =>
    isMarked ? [] : compareValues(normalize(fields), normalize(their), `${titleOf(their)} `),
  )
  const differences = [
    ...missing.map(their => ({ case: titleOf(their), whichrule: 'not built', real: 'built' })),
    ...extra.map(({ fields }) => ({ case: titleOf(fields), whichrule: 'built', real: 'not built' })),
    ...inFields,
  ]
  return { differences, total: theirs.length, exact: paired.filter(isExact).length }
}
