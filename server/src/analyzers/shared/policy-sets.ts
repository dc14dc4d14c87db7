/**
 * Compares two versions of policies by reducing each version to the set of permissions or connections that it allows.
 * If the sets are equal, the change has no effect, regardless of the other objects in the cluster. If the sets differ,
 * the change may or may not have an effect.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, once } from '../../base/memoize.ts'
import { mapVersions, otherVersion, VERSIONS, type Version, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { type Fields, readPolicyFields, serializeUnordered, toFields, toList } from '../../objects/policy-fields.ts'
import type { Path } from '../../yaml/path.ts'
import type { ChangedPolicy } from '../contract/diff.ts'

export interface PolicySet {
  /** Policies of one kind add up if they have the same scope, such as the bindings of one role. */
  scope: unknown
  listItems(): PolicyItem[]
}

export interface PolicyItem {
  /** The order of its keys and lists does not count. */
  value: unknown
  /** The path of its rule, if a new rule has to show its own effect. */
  rule?: Path
}

/** Reads an object as a set. `content` lacks its metadata and status. */
export type SetReader = (content: Fields, metadata: Fields) => PolicySet

/** Finds the policies that have an item which no policy of the other version has. */
export function findChangedPolicies(
  policies: Versions<readonly KubernetesObject[]>,
  createReader: (version: Version) => SetReader,
): ChangedPolicy[] {
  const sets = mapVersions(version => createSetIndex(policies[version], createReader(version)))
  return VERSIONS.toReversed().flatMap(version => {
    const unchangedPolicies = new Set(policies[otherVersion(version)])
    return policies[version].flatMap((object): ChangedPolicy[] => {
      if (unchangedPolicies.has(object)) return []
      const { scope, listItems } = sets[version].setOf(object)
      const otherItems = sets[otherVersion(version)].listItemsIn(object.kind)(scope)
      const ownItems = listItems().filter(({ value }) => !otherItems.has(value))
      if (ownItems.length === 0) return []
      const rules = ownItems.flatMap(({ rule }) => (rule ? [rule] : []))
      return [{ version, object, rules: rules.length === ownItems.length ? [...new Set(rules)] : [] }]
    })
  })
}

/** Serializes the sets of one version on demand, because most of its policies have nothing to do with the change. */
function createSetIndex(policies: readonly KubernetesObject[], read: SetReader) {
  const setOf = memoize((object: KubernetesObject) => {
    const { content, metadata, unknownText } = object.memo(readPolicyFields)
    const { scope, listItems } = content ? read(content, metadata) : { scope: '', listItems: () => [{ value: '' }] }
    return {
      scope: serializeUnordered({ scope, unknownText }),
      listItems: once(() =>
        listItems().map((item: PolicyItem) => ({ ...item, value: serializeUnordered(item.value) })),
      ),
    }
  })
  const listItemsIn = memoize((kind: string | undefined) => {
    const setsOfKind = policies.filter(object => object.kind === kind).map(setOf)
    const setsByScope = Map.groupBy(setsOfKind, ({ scope }) => scope)
    return memoize(
      (scope: string) => new Set(setsByScope.get(scope)?.flatMap(set => set.listItems().map(({ value }) => value))),
    )
  })
  return { setOf, listItemsIn }
}

/**
 * Returns one rule for each combination of the items in these lists, such as one verb on one resource. If there are too
 * many, the rules stay as they are, so that fewer changes count as equal.
 */
export function createRuleSplitter(rules: readonly unknown[], lists: readonly string[]): (rule: unknown) => unknown[] {
  const listItems = (rule: unknown, list: string) => {
    const items = toList(toFields(rule)[list])
    return items.length > 0 ? items : [undefined]
  }
  const countCombinations = (rule: unknown) => lists.reduce((count, list) => count * listItems(rule, list).length, 1)
  const total = rules.reduce((sum: number, rule) => sum + countCombinations(rule), 0)
  if (total > INPUT_LIMITS.comparedPermissions) return rule => [rule]
  return rule =>
    lists.reduce(
      (parts, list) => parts.flatMap(part => listItems(rule, list).map(item => ({ ...part, [list]: item }))),
      [toFields(rule)],
    )
}
