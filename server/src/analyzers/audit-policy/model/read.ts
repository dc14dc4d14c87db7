import { findNearestWord } from '../../../kubernetes/nearest.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { deref } from '../../../yaml/fields.ts'
import { keyName } from '../../../yaml/key.ts'
import type { Path } from '../../../yaml/path.ts'
import type { MappingNode, Node } from '../../../yaml/tree.ts'
import type { AuditPolicy, AuditRule, GroupResources } from './model.ts'
import { ruleFields } from './schema.ts'

/** The place of the object, and whether all of it is readable. */
interface SourceLocation {
  path: Path
  document: number
  complete: boolean
  /** The policy has an apiVersion but no kind, and no surrounding object implies one. */
  kindLeftOut: boolean
  /** See AuditPolicy. */
  isPart?: boolean
  /** The maximum number of rules to read. */
  most?: number
}

/**
 * Reads a policy as kube-apiserver's lenient decoder does. Values of the wrong type are skipped and mark the policy as
 * incomplete.
 */
export function readAuditPolicy(root: MappingNode, where: SourceLocation): AuditPolicy {
  const reader = createReader(root, where.path)
  const items = reader.items('rules').slice(0, where.most)
  const rules = items.map(({ node, index, path }) => readAuditRule(node, index, path))
  return {
    path: where.path,
    document: where.document,
    kindGiven: reader.given('kind'),
    kindLeftOut: where.kindLeftOut,
    isPart: where.isPart === true,
    omitStages: reader.texts('omitStages'),
    omitManagedFields: reader.bool('omitManagedFields'),
    rules,
    incomplete: !where.complete || reader.incomplete() || rules.some(rule => rule.incomplete),
  }
}

/**
 * Decodes one item of an audit policy's `rules`. The rule is `incomplete` if a value is templated or has the wrong
 * type. Misspelled keys are flagged because kube-apiserver ignores them: with "verb" for "verbs", all verbs match.
 */
export function readAuditRule(node: Node, index: number, path: Path): AuditRule {
  const reader = createReader(node, path)
  const level = reader.text('level')
  // `incomplete()` covers the fields read so far, so `level` must be read first.
  const levelKnown = !reader.incomplete()
  const resourceEntries = reader.items('resources').map(entry => readEntry(entry.node, entry.path))
  return {
    index,
    path,
    level,
    levelKnown,
    users: reader.texts('users'),
    userGroups: reader.texts('userGroups'),
    verbs: reader.texts('verbs'),
    resources: resourceEntries.map(entry => entry.resources),
    namespaces: reader.texts('namespaces'),
    nonResourceURLs: reader.texts('nonResourceURLs'),
    omitStages: reader.texts('omitStages'),
    omitManagedFields: reader.bool('omitManagedFields'),
    hasMisspelledKey: hasMisspelled(node, RULE_KEYS),
    incomplete: reader.incomplete() || resourceEntries.some(entry => entry.incomplete),
  }
}

const RULE_KEYS = Object.keys(ruleFields)

function hasMisspelled(node: Node, keys: readonly string[]): boolean {
  const mapping = deref(node)
  return (
    mapping?.type === 'mapping' &&
    mapping.entries.some(({ key }) => !keys.includes(keyName(key)) && findNearestWord(keyName(key), keys) !== undefined)
  )
}

function readEntry(node: Node, path: Path): { resources: GroupResources; incomplete: boolean } {
  const reader = createReader(node, path)
  const texts = reader.texts('resources')
  // `incomplete()` covers the fields read so far, so `resources` must be read first.
  const resourcesKnown = !reader.incomplete()
  const resources: GroupResources = {
    path,
    group: reader.text('group'),
    groupGiven: reader.given('group'),
    empty: reader.empty,
    resources: texts,
    resourcesKnown,
    resourceNames: reader.texts('resourceNames'),
  }
  return { resources, incomplete: reader.incomplete() }
}
