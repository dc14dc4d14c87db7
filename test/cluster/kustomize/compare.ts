/** Compares the objects of two builds in every field. A field that is null counts as absent. */
import { canBecomeText, displayText, hasPlaceholder, PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import type { Fields } from './objects.ts'

export interface BuiltObject {
  readonly fields: Fields
  /** Whether Whichrule says that the object is changed in an unknown way. */
  readonly isMarked: boolean
}

export interface Comparison {
  readonly differences: readonly string[]
  /** The number of objects that kustomize builds. */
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

function compareValues(ours: unknown, theirs: unknown, path: string): string[] {
  if (Array.isArray(ours) && Array.isArray(theirs) && ours.length === theirs.length)
    return ours.flatMap((item, i) => compareValues(item, theirs[i], `${path}[${i}]`))
  if (isMap(ours) && isMap(theirs))
    return Object.keys({ ...ours, ...theirs }).flatMap(key => compareValues(ours[key], theirs[key], `${path}.${key}`))
  return fits(ours, theirs) ? [] : [`${path}: Whichrule has ${show(ours)}, kustomize has ${show(theirs)}`]
}

/** Both ways to write the data of a Secret give the same object in a cluster, and so does leaving out its usual type. */
function normalize(object: Fields): Fields {
  if (object.kind !== 'Secret') return object
  const { data, stringData, type = 'Opaque', ...rest } = object
  const decoded = Object.entries(asMap(data)).map(([key, text]) => [
    key,
    Buffer.from(String(text), 'base64').toString(),
  ])
  return { ...rest, type, data: { ...Object.fromEntries(decoded), ...asMap(stringData) } }
}

const nameOf = ({ metadata }: Fields): string => String(asMap(metadata).name)
const titleOf = (object: Fields): string => displayText(`${object.kind} ${nameOf(object)}`)

/** Pairs the objects by name, and the remaining ones by kind, so that a wrong name is reported as one field. */
function pairObjects(ours: readonly BuiltObject[], theirs: readonly Fields[]): Map<Fields, BuiltObject> {
  const pairs = new Map<Fields, BuiltObject>()
  const unpaired = new Set(ours)
  for (const needsName of [true, false])
    for (const their of theirs.filter(object => !pairs.has(object))) {
      const isPair = ({ fields }: BuiltObject) =>
        fields.kind === their.kind && (!needsName || fits(nameOf(fields), nameOf(their)))
      const our = [...unpaired].find(isPair)
      if (our && unpaired.delete(our)) pairs.set(their, our)
    }
  return pairs
}

const isExact = ({ fields, isMarked }: BuiltObject): boolean =>
  !isMarked && !hasPlaceholder(JSON.stringify(fields).replaceAll(`${UNKNOWN_HASH}"`, '"'))

export function compareObjects(ours: readonly BuiltObject[], theirs: readonly Fields[]): Comparison {
  const pairs = pairObjects(ours, theirs)
  const paired = [...pairs.values()]
  const missing = theirs.filter(their => !pairs.has(their))
  const extra = ours.filter(our => !our.isMarked && !paired.includes(our))
  const inFields = [...pairs].flatMap(([their, { fields, isMarked }]) =>
    isMarked ? [] : compareValues(normalize(fields), normalize(their), `${titleOf(their)} `),
  )
  const differences = [
    ...missing.map(their => `${titleOf(their)}: only kustomize builds it`),
    ...extra.map(({ fields }) => `${titleOf(fields)}: only Whichrule builds it`),
    ...inFields,
  ]
  return { differences, total: theirs.length, exact: paired.filter(isExact).length }
}
