/** Changes to valid objects: one field gets another value, or is removed. */
import type { Random } from '../../support/random.ts'

/** Keys, and indexes as text. */
export type Path = readonly string[]

export interface Change {
  readonly path: Path
  /** Undefined removes the field. */
  readonly value: unknown
}

export const isCollection = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null

/** Values at the edges of the validations, and values that are valid in some other field. */
const VALUES: readonly unknown[] = [
  ...['', 'web', 'Web App', '*', '.', 'a/b', '80', 'x'.repeat(64), 'x'.repeat(254)],
  ...['Egress', 'SCTP', 'Exists', 'Group', 'ServiceAccount', 'ClusterRole', 'None', 'Ephemeral'],
  ...['10.1.0.1/16', '10.0.0.0/33', 'fd00::/8'],
  ...[-1, 0, 599, 65535, 65536, 2 ** 32 + 1, 1.5, true, false],
  ...[[], [''], ['web'], [{}], {}, { app: 'web' }],
]

/** One or two changes in different parts of the object, sorted by path. */
export function generateChanges(object: unknown, random: Random): Change[] {
  const fields = listFields(object, [])
  const [first, second] = [generateChange(fields, random), generateChange(fields, random)]
  if (random(3) > 0 || overlap(first.path, second.path)) return [first]
  return formatPath(first.path) < formatPath(second.path) ? [first, second] : [second, first]
}

function generateChange(fields: readonly Change[], random: Random): Change {
  const { path, value: old } = fields[random(fields.length)] as Change
  // Most values of another type fail in the decoder, before the validation that is of interest.
  const similar = VALUES.filter(value => typeof value === typeof old && Array.isArray(value) === Array.isArray(old))
  const values = old === undefined ? [null, 'web', {}] : ([[undefined], [null], VALUES][random(8)] ?? similar)
  return { path, value: values[random(values.length)] }
}

/** Every field and item with its value, and for each mapping a key that it does not have. */
function listFields(value: unknown, path: Path): Change[] {
  if (!isCollection(value)) return []
  const fields = Object.entries(value).flatMap(([key, child]) => [
    { path: [...path, key], value: child },
    ...listFields(child, [...path, key]),
  ])
  return Array.isArray(value) ? fields : [...fields, { path: [...path, 'extra'], value: undefined }]
}

/** Items of one list also overlap, because removing one moves the others. */
function overlap(a: Path, b: Path): boolean {
  const fork = a.findIndex((key, index) => key !== b[index])
  return fork === -1 || fork === b.length || isIndex(a[fork] ?? '')
}

const isIndex = (key: string): boolean => /^\d+$/.test(key)

export function applyChange(object: unknown, { path: [key, ...rest], value }: Change): unknown {
  if (key === undefined) return value
  const parent = isCollection(object) ? object : {}
  const changed = { ...parent, [key]: applyChange(parent[key], { path: rest, value }) }
  const entries = Object.entries(changed).filter(([, child]) => child !== undefined)
  return Array.isArray(object) ? entries.map(([, child]) => child) : Object.fromEntries(entries)
}

export const formatPath = (path: Path): string => path.join('.').replace(/\.(\d+)/g, '[$1]')

/** Such as `rules[0].verbs = []` or `spec.podSelector removed`. */
export function formatChange({ path, value }: Change): string {
  if (value === undefined) return `${formatPath(path)} removed`
  return `${formatPath(path)} = ${JSON.stringify(value).replace(/x{64,}/, ({ length }) => `${length} letters`)}`
}

export function parseChange(text: string): Change {
  const [, path = '', json] = /^(\S+) (?:removed|= (.+))$/.exec(text) ?? []
  if (path === '') throw new Error(`"${text}" is not a change.`)
  return { path: path.split(/[.[\]]+/).filter(Boolean), value: json === undefined ? undefined : JSON.parse(json) }
}
