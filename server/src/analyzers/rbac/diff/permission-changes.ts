/**
 * The permissions that each subject gains and loses. Rules are broken down and compared as in the escalation check of
 * kube-apiserver, so a wildcard is only covered by a wildcard.
 */

import type { PermissionChange } from '../../../api/diff.ts'
import type { GrantedRule } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { formatCount } from '../../../base/wording.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import {
  mapVersions,
  type ObjectChanges,
  otherVersion,
  type Suspect,
  type Version,
  type Versions,
} from '../../../objects/changes.ts'
import { canDifferFromText } from '../../../objects/object.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../diff.ts'
import { countPermissions } from '../../granted-rule.ts'
import { FILLED_IN } from '../../truth.ts'
import type { EffectiveRule } from '../aggregate.ts'
import { findMissingBuckets } from '../allow/buckets.ts'
import { findMissingPermissions } from '../allow/needed.ts'
import { USER_FACING_ROLES } from '../default-roles.ts'
import { indexUnguardedRbac } from '../deployed-index.ts'
import { roleRuleKey } from '../distinct-rules.ts'
import { type PolicyRule, toPolicyRule } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { type BucketNames, resolveBucketNames } from '../sdewan/names.ts'
import { type BucketGrant, bucketsOfPermission, findChangedBuckets, listBucketGrants } from './buckets.ts'
import {
  describeHoldingGaps,
  distinctHoldings,
  groupHoldingsByHolder,
  type Holding,
  holderOfRole,
  indexHoldingsByNamespace,
  listHolderAndGroups,
  rulesOfHoldings,
  subjectOfHolder,
} from './holdings.ts'
import { joinGrantedRules } from './join-rules.ts'
import { describeDanger, findUncoveredPermissions, listAllowedNames, toSingleRule } from './single-permissions.ts'
import { type AccountSwitch, findAccountSwitches, findAccountSwitchGaps } from './switched-accounts.ts'
import { noteUnboundRoles } from './unbound-roles.ts'

type Entry = EntryDraft<PermissionChange>

/** What one holder has in one version. */
interface Holder {
  version: Version
  index: RbacIndex
  directHoldings: readonly Holding[]
  /** Also through its groups. */
  holdings: readonly Holding[]
  grants: readonly BucketGrant[]
  /** What is not listed in a namespace: it is meant to gain it, or another entry implies it. */
  leftOut(namespace: string): readonly PolicyRule[]
  wantedBuckets: ReturnType<typeof findMissingBuckets>
  /** The place where a workload switches from one holder to another. */
  switchedAt?: Suspect
}

/** What the comparisons of all holders share. */
interface Comparison {
  indexes: Versions<RbacIndex>
  holdings: Versions<ReadonlyMap<string, Holding[]>>
  changes: ObjectChanges
  names: BucketNames
}

export function* diffPermissions(compared: Compared): Task<DiffDraft> {
  const { changes } = compared
  const indexes = mapVersions(version => indexUnguardedRbac(compared[version].objects, compared[version].context))
  const holdings = mapVersions(version => groupHoldingsByHolder(indexes[version]))
  const comparison = { indexes, holdings, changes, names: resolveBucketNames(compared.after.context.bucketPermission) }
  const switches = findAccountSwitches(compared)
  return {
    permissions: [
      ...(yield* changesOfHolders(comparison, compared)),
      ...(yield* flatMapTask(switches, accountSwitch => changesOfWorkload(accountSwitch, comparison))),
    ],
    notCompared: switches.flatMap(accountSwitch => findAccountSwitchGaps(accountSwitch, indexes.after, compared)),
    notes: noteUnboundRoles(indexes, holdings.after, changes),
  }
}

function* changesOfHolders(comparison: Comparison, compared: Compared): Task<Entry[]> {
  const { indexes, holdings } = comparison
  const holders = new Set([...holdings.after.keys(), ...holdings.before.keys()])
  const { objects, context } = compared.before
  const except = compared.except.filter(request => 'verb' in request)
  const needed = except.flatMap(request => findMissingPermissions(request, indexes.before, context))
  const buckets = except.length > 0 ? findMissingBuckets(except, objects, indexes.before, context) : []
  const changed = [...holders].filter(name => !isSameHoldings(holdings.before.get(name), holdings.after.get(name)))
  return yield* flatMapTask(changed, name => {
    const wantedIn = (namespace: string) =>
      needed
        .filter(request => `User ${request.user}` === name && request.namespace === namespace)
        .map(request => toPolicyRule(toSingleRule(request, request.name !== '')))
    const wantedBuckets = buckets.filter(({ write }) => `User ${write.user}` === name)
    const versions = mapVersions((version): Holder => {
      const implied = changedInWeakerRole(name, version, comparison)
      const leftOut = (namespace: string) => [...wantedIn(namespace), ...implied]
      return { ...holderIn(version, name, comparison), leftOut, wantedBuckets }
    })
    return gainsAndLosses(versions, comparison)
  })
}

/** edit includes view, and admin includes edit. So a change is only listed for the weakest of them that it concerns. */
function changedInWeakerRole(holder: string, version: Version, { holdings }: Comparison): PolicyRule[] {
  const weaker = USER_FACING_ROLES.find(({ name }) => holderOfRole(name) === holder)?.weaker
  if (weaker === undefined) return []
  const weakerHoldings = mapVersions(side => holdings[side].get(holderOfRole(weaker)) ?? [])
  return weakerHoldings[version]
    .flatMap(holding => rulesMissingIn(weakerHoldings[otherVersion(version)], holding))
    .map(({ rule }) => rule)
}

function changesOfWorkload({ workload, accounts, suspect }: AccountSwitch, comparison: Comparison): Entry[] {
  const { name, namespace, object } = workload
  const versions = mapVersions(version => ({
    ...holderIn(version, `User ${userOfAccount(namespace, accounts[version])}`, comparison),
    switchedAt: suspect,
  }))
  const subject = { kind: 'Workload', name, namespace } as const
  return gainsAndLosses(versions, comparison).map(entry => ({ ...entry, subject, accounts, owner: object }))
}

function holderIn(version: Version, name: string, { indexes, holdings, names }: Comparison): Holder {
  const index = indexes[version]
  const ownHoldings = holdings[version].get(name) ?? []
  return {
    version,
    index,
    directHoldings: distinctHoldings(ownHoldings),
    holdings: listHolderAndGroups(name).flatMap(member => distinctHoldings(holdings[version].get(member) ?? [])),
    grants: listBucketGrants(ownHoldings, version, index, names),
    leftOut: () => [],
    wantedBuckets: [],
  }
}

const gainsAndLosses = ({ before, after }: Versions<Holder>, { changes, names }: Comparison): Entry[] => [
  ...entriesOf(after, before, changes, names),
  ...entriesOf(before, after, changes, names),
]

/** What a holder gains or loses is in its own holdings, and most holders of a large cluster keep theirs. */
const isSameHoldings = (before: readonly Holding[] = [], after: readonly Holding[] = []): boolean =>
  before.length === after.length && before.every((holding, i) => isSameHolding(holding, after[i] as Holding))

function isSameHolding(a: Holding, b: Holding): boolean {
  const hasSameRules =
    a.given.rules.length === b.given.rules.length &&
    a.given.rules.every(({ rule }, i) => rule === b.given.rules[i]?.rule)
  const hasSameObjects =
    a.bound?.binding.object === b.bound?.binding.object && a.given.role?.object === b.given.role?.object
  return hasSameObjects && hasSameRules && a.given.complete === b.given.complete
}

const ruleKeys = memoizeByObject(
  (rules: readonly EffectiveRule[]) => new Set(rules.map(({ rule }) => roleRuleKey(rule))),
)

/** What only this version gives to the holder. */
function entriesOf(holder: Holder, otherHolder: Holder, changes: ObjectChanges, names: BucketNames): Entry[] {
  const { version } = holder
  const granted = grantedParts(holder, otherHolder, names)
  const switchSuspects = holder.switchedAt ? [holder.switchedAt] : []
  const seen = new Set<string>()
  const attributedParts = [...granted, ...findChangedBuckets(holder, otherHolder, names)].flatMap((part: HeldPart) => {
    const key = JSON.stringify([part.holding.namespace, part.rule, part.dependsOn, part.buckets])
    const [suspect, ...more] = seen.has(key)
      ? []
      : [...switchSuspects, ...(part.suspects ?? []), ...suspectsOf(part.holding, part.effective, version)]
    seen.add(key)
    return suspect ? { ...part, causes: changes.causes([suspect, ...more]) } : []
  })
  return [...groupBy(attributedParts, ({ causes }) => causes[0]).values()]
    .flatMap(same => [
      ...groupBy(same, part =>
        JSON.stringify([part.holding.namespace, part.danger, part.keptFor, part.dependsOn, part.buckets]),
      ).values(),
    ])
    .flatMap(same => {
      const [{ holding, causes, danger, keptFor = [], dependsOn, buckets }] = same as [(typeof same)[number]]
      return joinGrantedRules(same.map(({ rule }) => rule)).map(rule => ({
        change: version === 'after' ? 'gained' : 'lost',
        subject: subjectOfHolder(holding.holder),
        namespace: holding.namespace,
        rule,
        ...(buckets && { buckets }),
        ...(keptFor.length > 0 && { keptFor }),
        ...(danger !== undefined && { danger }),
        ...(dependsOn.length > 0 && { dependsOn }),
        causes,
        owner: holding.bound?.binding.object,
      }))
    })
}

interface Part {
  effective?: EffectiveRule
  rule: GrantedRule
  danger?: string | undefined
  keptFor?: string[]
  dependsOn: string[]
}

type HeldPart = Part & { holding: Holding; buckets: string[] | undefined; suspects?: Suspect[] }

const TOO_MANY = `permissions that are not compared, because the changed rules of the role grant more than ${formatCount(INPUT_LIMITS.listedPermissions)}`

/** The permissions of the holder's own roles that the other version lacks. */
function grantedParts(holder: Holder, otherHolder: Holder, names: BucketNames): HeldPart[] {
  const othersIn = indexHoldingsByNamespace(otherHolder.holdings)
  // Until kube-apiserver restarts, a replaced default role has only the rules in the files.
  const writtenIn = indexHoldingsByNamespace(otherHolder.holdings.filter(({ isRestored }) => !isRestored))
  const comparedIn = memoize((_namespace: string) => new Set<string>())
  return holder.directHoldings.flatMap(holding => {
    const others = (holding.isRestored ? othersIn : writtenIn)(holding.namespace)
    const compared = comparedIn(holding.namespace)
    let count = 0
    const parts = rulesMissingIn(others, holding).flatMap((effective): Part[] => {
      count += countPermissions(effective.rule)
      if (count > INPUT_LIMITS.listedPermissions) return [{ effective, rule: { verbs: [] }, dependsOn: [TOO_MANY] }]
      // A permission is only listed with the first rule that grants it, so a repeated rule adds nothing.
      const key = `${isTemplated(effective, holding)} ${roleRuleKey(effective.rule)}`
      if (compared.has(key)) return []
      compared.add(key)
      return partsOf(effective, holding, others, holder)
    })
    return [...parts, ...unknownPart(holding, others)].map(part => ({
      ...part,
      holding,
      buckets: bucketsOfPermission(part.rule, holding, holder.grants, names),
    }))
  })
}

/** Whether one of the roles has exactly the rule with this key. */
const ruleFinderOf = memoizeByObject((holdings: readonly Holding[]) =>
  memoize((key: string) => holdings.some(({ given }) => ruleKeys(given.rules).has(key))),
)

function rulesMissingIn(others: readonly Holding[], { given }: Holding): EffectiveRule[] {
  const hasRule = ruleFinderOf(others)
  return given.rules.filter(({ rule }) => !hasRule(roleRuleKey(rule)))
}

const isTemplated = ({ from }: EffectiveRule, { given, bound }: Holding): boolean =>
  [from ?? given.role, bound?.binding].some(source => source && canDifferFromText(source.object))

function partsOf(effective: EffectiveRule, holding: Holding, others: readonly Holding[], holder: Holder): Part[] {
  const { namespace } = holding
  // What is granted now is certain, but a role that no file shows may still grant what is lost.
  const unknown = holder.version === 'before' ? others.flatMap(describeHoldingGaps) : []
  const dependsOn = [...new Set([...(isTemplated(effective, holding) ? [FILLED_IN.on] : []), ...unknown])]
  return findUncoveredPermissions(effective.rule, namespace, [
    ...rulesOfHoldings(others),
    ...holder.leftOut(namespace),
  ]).map(rule => ({
    effective,
    rule,
    ...(holder.version === 'after'
      ? {
          danger: describeDanger(rule, namespace, () => rulesOfHoldings(holder.holdings), holder.index, holding.holder),
        }
      : { keptFor: listAllowedNames(rulesOfHoldings(others), rule) }),
    dependsOn,
  }))
}

const incompleteTitles = memoizeByObject(
  (holdings: readonly Holding[]) => new Set(holdings.flatMap(({ given }) => (given.complete ? [] : given.title))),
)

/** A role whose rules are unknown, if the other version does not grant it as one. */
function unknownPart(holding: Holding, others: readonly Holding[]): Part[] {
  const isInBoth = incompleteTitles(others).has(holding.given.title)
  return isInBoth ? [] : describeHoldingGaps(holding).map(reason => ({ rule: { verbs: [] }, dependsOn: [reason] }))
}

/** A new subject or binding causes all that its role grants. A label can make a role a part of another one. */
function suspectsOf({ given, bound }: Holding, effective: EffectiveRule | undefined, version: Version): Suspect[] {
  const role = effective?.from ?? given.role
  const places = [
    bound && ([bound.binding, bound.subject.path] as const),
    bound && ([bound.binding, bound.binding.model.roleRef.path] as const),
    role && effective && ([role, effective.rule.path] as const),
    effective?.from && ([effective.from, [...effective.from.model.metadata.path, 'labels']] as const),
    given.role && ([given.role, [...given.role.model.path, 'aggregationRule']] as const),
  ]
  return places.flatMap(place => (place ? { version, object: place[0].object, path: place[1] } : []))
}
