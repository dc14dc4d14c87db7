/** Models ClusterRoles that are aggregated into a role outside the files. */

import { mapVersions, VERSIONS, type Versions } from '../../../objects/changes.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import { type Grant, holderOfRole } from '../analysis/grants/grants.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/**
 * Returns conditional grants for aggregation labels that no known role selects. Each such label gets a synthetic
 * holder, "ClusterRole that selects KEY=VALUE". Any label can be selected, so this uses a heuristic: by convention, the
 * label's key contains "aggregate".
 */
export function groupOutsideGrants(indexes: Versions<RbacIndex>): Versions<ReadonlyMap<string, Grant[]>> {
  const selectors = VERSIONS.flatMap(version => listSelectors(indexes[version]))
  const isForOutside = ([key, value]: [string, string]) =>
    AGGREGATION_KEY.test(key) && value !== 'false' && !selectors.some(selector => namesLabel(selector, key, value))
  return mapVersions(version => {
    const index = indexes[version]
    const clusterRoles = index.roles.filter(({ model }) => model.kind === 'ClusterRole')
    const grants = clusterRoles.flatMap(({ model: { kind, metadata } }) =>
      [...metadata.labels].filter(isForOutside).map(
        ([key, value]): Grant => ({
          holder: holderOfRole(displayText(`that selects ${key}=${value}`)),
          namespace: '',
          given: index.resolve({ kind, name: metadata.name }, ''),
          bound: undefined,
          condition: 'whether a role outside of these files selects this label',
        }),
      ),
    )
    return Map.groupBy(grants, ({ holder }) => holder)
  })
}

const AGGREGATION_KEY = /aggregat/i

/** Returns a predicate for the label keys by which a ClusterRole may be aggregated. */
export function createSelectableTest(indexes: Versions<RbacIndex>): (key: string) => boolean {
  const selectedKeys = VERSIONS.flatMap(version => listSelectors(indexes[version])).flatMap(
    ({ matchLabels, matchExpressions }) => [...matchLabels.keys(), ...matchExpressions.map(({ key }) => key)],
  )
  return key => AGGREGATION_KEY.test(key) || selectedKeys.includes(key)
}

const listSelectors = ({ roles, defaults }: RbacIndex): LabelSelector[] =>
  [...roles, ...defaults.values()].flatMap(({ model }) =>
    model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : [],
  )

const namesLabel = ({ matchLabels, matchExpressions }: LabelSelector, key: string, value: string): boolean =>
  matchLabels.get(key) === value || matchExpressions.some(expression => expression.key === key)
