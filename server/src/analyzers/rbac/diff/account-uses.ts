/**
 * Finds workloads and token Secrets that start to use a service account. A workload's pods have the account's
 * permissions, and so does anyone who reads its token Secret. So a change can grant access without touching a role or a
 * binding.
 */

import { distinctBy } from '../../../base/distinct-by.ts'
import { groupBy } from '../../../base/group-by.ts'
import { type AccountUse, listAccountUses } from '../../../cluster/account-use.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import { formatKindAndName, mapVersions, otherVersion, type Suspect, type Versions } from '../../../objects/changes.ts'
import { displayText, hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Compared, DiffDraft } from '../../diff.ts'
import type { RbacIndex } from '../rbac-index.ts'
import type { Grant } from './grants.ts'

/** A workload or token Secret that did not use this service account before the change. */
export interface NewAccountUse {
  use: AccountUse
  /** The workload's previous account. undefined for an added workload, and for a Secret. */
  earlierAccount: string | undefined
  suspect: Suspect
}

export interface AccountChanges {
  newUses: NewAccountUse[]
  /** Maps the old holder name to the new one, for each account that is renamed together with its workloads. */
  renamedHolders: ReadonlyMap<string, string>
}

type Grants = Versions<ReadonlyMap<string, Grant[]>>

export const holderOfAccount = ({ namespace, account }: Pick<AccountUse, 'namespace' | 'account'>): string =>
  `User ${userOfAccount(namespace, account)}`

const identityOf = ({ object, namespace, name }: AccountUse): string => `${object.kind} ${namespace}/${name}`

/**
 * Finds new uses of service accounts, and renamed accounts, by pairing the workloads and token Secrets of both
 * versions. A workload that replaces another workload with the same account and images is not a new use. A workload
 * that gets a token for the first time is a new use.
 */
export function findAccountChanges(compared: Compared, indexes: Versions<RbacIndex>, grants: Grants): AccountChanges {
  const uses = mapVersions(version => distinctUses(listAccountUses(compared[version].context.cluster)))
  const changed = mapVersions(version => withoutCounterparts(uses[version], uses[otherVersion(version)], keyOfUse))
  const renamedHolders = findRenamedHolders(uses, changed, indexes, grants)
  const currentHolderOf = (use: AccountUse) => renamedHolders.get(holderOfAccount(use)) ?? holderOfAccount(use)
  const earlierUses = new Map(
    changed.before.filter(({ name, hasToken }) => name !== '' && hasToken).map(use => [identityOf(use), use]),
  )
  const earlierWorkload = (use: AccountUse) => (use.type === 'Workload' ? earlierUses.get(identityOf(use)) : undefined)
  const withChangedAccount = changed.after.filter(use => {
    const earlier = earlierWorkload(use)
    return earlier && currentHolderOf(earlier) !== holderOfAccount(use)
  })
  const kept = new Set(changed.after.map(earlierWorkload))
  // A renamed Secret counts as new, because it can have different readers.
  const replaceable = changed.before.filter(
    use => !kept.has(use) && (use.type === 'Workload' || renamedHolders.has(holderOfAccount(use))),
  )
  const added = changed.after.filter(use => !earlierWorkload(use))
  const further = withoutCounterparts(
    added,
    replaceable,
    use => `${use.type} ${currentHolderOf(use)} ${use.hasToken} ${serializeImages(use)}`,
  )
  const newUses = [...withChangedAccount, ...further].map(
    (use): NewAccountUse => ({
      use,
      earlierAccount: earlierWorkload(use)?.account,
      suspect: { version: 'after', object: use.object, path: use.path },
    }),
  )
  return { newUses, renamedHolders }
}

const keyOfUse = (use: AccountUse): string => `${identityOf(use)} ${use.account} ${use.hasToken}`

/** Removes duplicates. Objects with a generated or templated name are never duplicates. */
const distinctUses = (uses: readonly AccountUse[]): AccountUse[] =>
  distinctBy(uses, use => (use.name === '' || hasPlaceholder(use.name) ? use : keyOfUse(use)))

/** Returns the multiset difference `uses` minus `others`, compared by key. */
function withoutCounterparts(
  uses: readonly AccountUse[],
  others: readonly AccountUse[],
  keyOf: (use: AccountUse) => string,
): AccountUse[] {
  const unpaired = groupBy(others, keyOf)
  return uses.filter(use => unpaired.get(keyOf(use))?.pop() === undefined)
}

/**
 * Detects renamed service accounts, and maps each old holder name to the new one. An account counts as renamed if
 * nothing refers to it any more, and one of its workloads now uses a new account in the same namespace. Workloads are
 * matched by name, then by images.
 */
function findRenamedHolders(
  uses: Versions<readonly AccountUse[]>,
  changed: Versions<readonly AccountUse[]>,
  indexes: Versions<RbacIndex>,
  grants: Grants,
): Map<string, string> {
  const renamed = new Map<string, string>()
  if (changed.before.length === 0 || changed.after.length === 0) return renamed
  const declared = mapVersions(version => listDeclaredHolders(indexes[version]))
  const named = mapVersions(
    version => new Set([...declared[version], ...grants[version].keys(), ...uses[version].map(holderOfAccount)]),
  )
  const candidates = mapVersions(version =>
    changed[version].filter(
      use =>
        use.type === 'Workload' && use.account !== 'default' && !named[otherVersion(version)].has(holderOfAccount(use)),
    ),
  )
  const successors = candidates.after.filter(use => declared.after.has(holderOfAccount(use)))
  const taken = new Set<string>()
  for (const keyOf of [identityOf, serializeImages]) {
    const successorsByKey = groupBy(successors, keyOf)
    for (const use of candidates.before) {
      const newHolders = (successorsByKey.get(keyOf(use)) ?? []).map(holderOfAccount)
      const newHolder = newHolders.find(holder => !taken.has(holder))
      if (newHolder === undefined || renamed.has(holderOfAccount(use))) continue
      renamed.set(holderOfAccount(use), newHolder)
      taken.add(newHolder)
    }
  }
  return renamed
}

const serializeImages = ({ namespace, listImages }: AccountUse): string =>
  JSON.stringify([namespace, listImages().map(image => image.replace(/[:@][^/]*$/, ''))])

const listDeclaredHolders = ({ serviceAccounts }: RbacIndex): Set<string> =>
  new Set(serviceAccounts.map(({ namespace, model }) => holderOfAccount({ namespace, account: model.metadata.name })))

/**
 * Returns a "not compared" entry for each new use of an account that may have bindings outside the files. For an added
 * workload, a gap (an unread source) alone is not enough. Otherwise one remote chart would block every new workload in
 * its cluster.
 */
export function findAccountGaps(
  newUses: readonly NewAccountUse[],
  index: RbacIndex,
  grants: ReadonlyMap<string, Grant[]>,
  { after, changes }: Compared,
): NonNullable<DiffDraft['notCompared']> {
  if (newUses.length === 0) return []
  const declared = listDeclaredHolders(index)
  return newUses.flatMap(({ use, earlierAccount, suspect }) => {
    const holder = holderOfAccount(use)
    // Every namespace has the account "default".
    const isInFiles = use.account === 'default' || grants.has(holder) || declared.has(holder)
    const hasGap =
      earlierAccount !== undefined &&
      mayBeInGap(after.context.cluster, ['RoleBinding', 'ClusterRoleBinding'], use.namespace)
    if (isInFiles && !hasGap) return []
    const reason = `what ${formatKindAndName(use.object)} can do as ServiceAccount ${displayText(use.account)}, which may have bindings outside of these files`
    // Dropping serviceAccountName is a usual way to give up permissions, and "default" rarely has any.
    const passes = use.account === 'default' && { passesDanger: true as const }
    return [{ reason, cause: changes.causes([suspect])[0], ...passes }]
  })
}
