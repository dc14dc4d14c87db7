/** Lists the suspects for a changed verdict: the fields that may have caused it, the most likely first. */
import { memoize } from '../../../base/memoize.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import {
  mapVersions,
  type ObjectChanges,
  otherVersion,
  type Suspect,
  VERSIONS,
  type Version,
  type Versions,
} from '../../../objects/changes.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Reason } from '../evaluate/decision.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import type { SelectedPolicy } from '../evaluate/selection.ts'
import type { NetworkPolicyRule, Peer } from '../model.ts'
import type { NetworkVersion } from './ends.ts'

/** Why one side allows some ports only in the version `open`. */
export interface Difference {
  open: Version
  /** The reasons for each version's verdict. The denying version only lists Deny and Pass rules. */
  reasons: Versions<readonly Reason[]>
  /** The policies that isolate the pod in the other version. */
  isolating: readonly SelectedPolicy[]
}

/**
 * Lists the deciding rules, then the fields that scope their policies, then the isolating policies. The new version
 * comes first, so its rule is blamed if only the order changed.
 */
export function listChangeSuspects({ open, reasons, isolating }: Difference): Suspect[] {
  const at = (version: Version, { object }: IndexedPolicy, paths: readonly Path[]) =>
    paths.map(path => ({ version, object, path }))
  const ofReasons = (pathsOf: (reason: Reason) => Path[]) =>
    VERSIONS.toReversed().flatMap(version =>
      reasons[version].flatMap(reason => at(version, reason.indexed, pathsOf(reason))),
    )
  const isAdded = reasons[open].some(({ indexed }) => indexed.tier === 'NetworkPolicy')
  return [
    ...ofReasons(({ rule }) => (rule ? [rule.path] : [])),
    ...ofReasons(({ indexed }) => scopeOf(indexed)),
    ...(isAdded ? [] : isolating).flatMap(({ indexed }) =>
      at(otherVersion(open), indexed, [...scopeOf(indexed), indexed.policy.podSelector.path.slice(0, -1)]),
    ),
  ]
}

/** Returns the paths of the fields that control to which pods, and when, a policy's rules apply. */
function scopeOf({ policy: { path, podSelector, extension }, api }: IndexedPolicy): Path[] {
  if (extension && api === 'cilium') return [podSelector.path]
  return (extension ? ['subject', 'tier', 'priority'] : ['podSelector', 'policyTypes']).map(key => [
    ...path,
    'spec',
    key,
  ])
}

/**
 * Returns the changed fields outside a rule that affect its meaning, such as the selector of a Service in toServices.
 * For undefined, it returns the fields that affect all rules.
 */
export type Influences = Versions<(rule: NetworkPolicyRule | undefined) => Suspect[]>

export function createInfluences(versions: Versions<NetworkVersion>, changes: ObjectChanges): Influences {
  const cilium = VERSIONS.toReversed().flatMap(version =>
    versions[version].evaluator.index.ofOtherKinds.flatMap(indexed =>
      indexed.api === 'cilium' ? { ...indexed, version } : [],
    ),
  )
  const ofPlugin = changesNetworkPlugin(versions)
    ? cilium.slice(0, 1).map(({ version, object }) => ({ version, object, path: [...object.path, 'kind'] }))
    : []
  const ofLookups = cilium.flatMap(({ version, object, policy }) =>
    policy.egress.flatMap(({ lookups, path }) => (lookups?.length ? { version, object, path } : [])),
  )
  return mapVersions(version =>
    memoize((rule: NetworkPolicyRule | undefined) => {
      const peers = rule?.peers ?? []
      const sources = peers.flatMap(peer => sourcesOf(peer, versions[version].cluster))
      return [
        ...sources.map(({ object, path }) => ({ version, object, path: [...object.path, ...path] })),
        ...(peers.some(({ target }) => target?.type === 'domain') ? ofLookups : []),
        ...ofPlugin,
      ].filter(influence => changes.isChanged(influence.version, influence.object))
    }),
  )
}

/**
 * Checks whether the change adds the first Cilium policy or removes the last. With any Cilium policy, NetworkPolicies
 * are evaluated with Cilium's semantics.
 */
export const changesNetworkPlugin = ({ before, after }: Versions<NetworkVersion>): boolean =>
  before.evaluator.index.isCilium !== after.evaluator.index.isCilium

/** Returns the fields of the Nodes, Services or CiliumCIDRGroups that a peer was resolved from. */
function sourcesOf({ path, podSelector, ipBlock, target }: Peer, { services, cidrGroups, nodes }: ManifestCluster) {
  const within = (sources: readonly Pick<Suspect, 'object'>[], ...paths: Path[]) =>
    sources.flatMap(({ object }) => [...paths, ['metadata', 'labels']].map(path => ({ object, path })))
  if (target?.type === 'nodes') return within(nodes, ['status', 'addresses'])
  if (path.at(-2) === 'toServices')
    return within(
      services.filter(({ selector }) => selector === podSelector?.matchLabels),
      ['spec', 'selector'],
    )
  return (String(path.at(-2)).endsWith('CIDRSet') ? cidrGroups : []).flatMap(group =>
    group.cidrs.flatMap((cidr, i) =>
      ipBlock?.cidr.startsWith(cidr) ? within([group], ['spec', 'externalCIDRs', i]) : [],
    ),
  )
}
