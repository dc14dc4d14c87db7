/** The places that can have changed what the policies decide, the most likely first. */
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
  /** In the other version, only the rules that deny or pass. */
  reasons: Versions<readonly Reason[]>
  /** The policies that isolate the pod in the other version. */
  isolating: readonly SelectedPolicy[]
}

/** A rule of the new version comes first, so it is the cause if only the order has changed. */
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

/** The fields that say for which pods, and when, the rules of a policy count. */
function scopeOf({ policy: { path, podSelector, extension }, api }: IndexedPolicy): Path[] {
  if (extension && api === 'cilium') return [podSelector.path]
  return (extension ? ['subject', 'tier', 'priority'] : ['podSelector', 'policyTypes']).map(key => [
    ...path,
    'spec',
    key,
  ])
}

/** The changed places outside of a rule that its meaning depends on. Without a rule, those for all rules. */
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

/** With the first policy of Cilium, NetworkPolicies get the meaning that Cilium gives them. */
export const changesNetworkPlugin = ({ before, after }: Versions<NetworkVersion>): boolean =>
  before.evaluator.index.isCilium !== after.evaluator.index.isCilium

/** The objects that a peer is read from, with paths in them. */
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
