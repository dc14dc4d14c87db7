import { memoize } from '../../base/memoize.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type FieldVersions, type Schema, schemaAt } from '../../objects/schema-terms.ts'
import type { FixPlan } from '../../yaml/change.ts'
import { deref, fieldOf, fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atKey, formatPath, type Path } from '../../yaml/path.ts'
import type { Finding } from '../contract/finding.ts'
import { adaptRenameFix } from './rename-field.ts'
import type { StructureProblem } from './structure.ts'

type UnknownField = Extract<StructureProblem, { type: 'UnknownField' }>

/** Where an unknown key belongs. */
export interface Misplaced {
  /** One sentence. */
  advice: string
  fixes: FixPlan[]
}

/**
 * An analyzer's hook that says where an unknown key belongs; undefined if it has no advice. `path` is relative to the
 * object.
 */
export type FindMisplaced = (object: KubernetesObject, path: Path) => Misplaced | undefined

/**
 * A key that the server does not know. kubectl requests strict decoding (fieldValidation=Strict), which rejects the
 * object; for other clients, the server drops the key and sends a warning.
 */
export function unknownFieldFinding(
  object: KubernetesObject,
  { path, versions }: UnknownField,
  schema: Schema | undefined,
  findMisplaced: FindMisplaced,
): Finding {
  const key = String(path.at(-1))
  const parent = path.slice(0, -1)
  const documentPath = [...object.path, ...path]
  const { advice, fixes: suggestedFixes } =
    otherVersions(documentPath, versions) ??
    findMisplaced(object, path) ??
    suggestMoveIntoSibling(object, path, schema) ??
    likelyField(object, path, schema)
  const valueNode = nodeAt(object.root, path)
  const fixes = suggestedFixes.flatMap(fix => {
    const [change] = fix.changes
    return change?.op === 'rename' ? adaptRenameFix(fix, valueNode, schemaAt(schema, [...parent, change.to])) : [fix]
  })
  const problemText = parent.length === 0 ? `unknown field "${key}"` : `${formatPath(parent)} has no field "${key}"`
  return {
    rule: 'apiserver/unknown-field',
    severity: 'error',
    message: `kubectl rejects the object: ${problemText}. ${advice}`.trimEnd(),
    at: atKey(documentPath),
    apiServer: {
      type: 'UnknownField',
      path: formatPath(path),
      stage: 'strict',
      message: `unknown field "${formatPath(path)}"`,
      fatal: true,
    },
    fixes: fixes.some(isRemoval) ? fixes : [...fixes, removal(key, documentPath)],
  }
}

/** A field of earlier or later versions, so not a typo. */
function otherVersions(path: Path, { 'x-since': since, 'x-until': until }: FieldVersions = {}): Misplaced | undefined {
  const words = [since && `needs Kubernetes ${since} or later`, until && `was removed in Kubernetes ${until}`]
  const known = words.filter(Boolean)
  const fixes = until ? [{ ...removal(String(path.at(-1)), path), preferred: true }] : []
  return known.length > 0 ? { advice: `It ${known.join(' and ')}.`, fixes } : undefined
}

/** Detects a key that belongs inside a sibling struct, such as `attachRequired` written next to `spec`. */
function suggestMoveIntoSibling(
  { root, path: objectPath }: KubernetesObject,
  path: Path,
  schema?: Schema,
): Misplaced | undefined {
  const key = String(path.at(-1))
  const parent = path.slice(0, -1)
  const structs = Object.entries(schemaAt(schema, parent)?.properties ?? {})
  const [siblingKey] = structs.find(([, { properties }]) => properties && Object.hasOwn(properties, key)) ?? []
  if (siblingKey === undefined) return undefined
  const struct = deref(nodeAt(root, [...parent, siblingKey]))
  const canMove = struct?.type === 'mapping' && fieldOf(struct, key) === undefined
  const move: FixPlan = {
    title: `Move to "${siblingKey}"`,
    preferred: true,
    changes: [{ op: 'moveEntry', path: [...objectPath, ...path], to: [...objectPath, ...parent, siblingKey] }],
  }
  return { advice: `It belongs in "${siblingKey}".`, fixes: canMove ? [move] : [] }
}

const removal = (key: string, path: Path): FixPlan => ({
  title: `Remove "${key}"`,
  changes: [{ op: 'remove', path }],
})

const isRemoval = ({ changes }: FixPlan): boolean => changes.every(({ op }) => op === 'remove')

/** Caches `fieldsOf` per object, because a mapping can have thousands of unknown keys. */
const fieldsFinder = (_: KubernetesObject) => memoize(fieldsOf)

/** The field with the most similar name, or else the names of all fields if there are few. */
function likelyField(object: KubernetesObject, path: Path, schema: Schema | undefined): Misplaced {
  const parent = path.slice(0, -1)
  const fields = Object.keys(schemaAt(schema, parent)?.properties ?? {})
  const suggestion = findNearestWord(String(path.at(-1)), fields)
  if (suggestion === undefined) {
    const few = fields.length > 0 && fields.length <= 5
    return { advice: few ? `Its fields: ${fields.join(', ')}.` : '', fixes: [] }
  }
  const mapping = deref(nodeAt(object.root, parent))
  if (mapping?.type === 'mapping' && object.memo(fieldsFinder)(mapping).get(suggestion)) {
    return { advice: `"${suggestion}" is already set.`, fixes: [] }
  }
  const rename: FixPlan = {
    title: `Rename to "${suggestion}"`,
    preferred: true,
    changes: [{ op: 'rename', path: [...object.path, ...path], to: suggestion }],
  }
  return { advice: `Did you mean "${suggestion}"?`, fixes: [rename] }
}
