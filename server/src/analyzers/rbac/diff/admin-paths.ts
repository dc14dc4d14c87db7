/** Finds the subjects that get their first certain path to cluster-admin, whether or not their own roles change. */

import type { PermissionChange } from '../../../api/diff.ts'
import { once } from '../../../base/memoize.ts'
import { AUTOMOUNT } from '../../../cluster/account-use.ts'
import type { Suspect, Versions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../contract/diff.ts'
import { toIdentity } from '../analysis/admin-paths/identities.ts'
import { type AdminPath, createPathGraph, listPathLinks, listSubjectPaths } from '../analysis/admin-paths/search.ts'
import { isOnlyAcrossFolders } from '../analysis/admin-paths/separate-folders.ts'
import { isAdminStep } from '../analysis/admin-paths/steps.ts'
import { formatIdentity, formatRoute } from '../analysis/admin-paths/words.ts'
import { subjectOfHolder } from '../analysis/grants/grants.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { listGrantSuspects } from './granted-parts.ts'

/**
 * A new admin is not listed, because the permission to do everything is already a danger. A path across two folders that nothing
 * ties together is not compared.
 */
export function diffAdminPaths(
  { before, after, changes }: Compared,
  indexes: Versions<RbacIndex>,
  renamedHolders: ReadonlyMap<string, string>,
): Required<Pick<DiffDraft, 'permissions' | 'notCompared'>> {
  const earlierGraph = once(() => createPathGraph(indexes.before, before.context.cluster))
  const earlierIdentities = once(() => new Map(earlierGraph().identities.map(each => [each.holder, each])))
  const findEarlierPath = (holder: string) =>
    earlierGraph().findPath(earlierIdentities().get(holder) ?? toIdentity(holder, indexes.before))
  const earlierHolders = new Map(Array.from(renamedHolders, ([earlier, later]) => [later, earlier]))
  const added = listSubjectPaths(createPathGraph(indexes.after, after.context.cluster))
    .filter(path => (path.isCertain || isOnlyAcrossFolders(path)) && !isAdminStep(path.step))
    .flatMap(path => {
      const { holder } = path.identity
      const earlierPath = findEarlierPath(earlierHolders.get(holder) ?? holder)
      const [first, ...others] = listSuspects(path, indexes.after)
      const isOld = earlierPath && (earlierPath.isCertain || (!path.isCertain && isOnlyAcrossFolders(earlierPath)))
      return isOld || !first ? [] : { path, earlierPath, causes: changes.causes([first, ...others]) }
    })
  return {
    permissions: added
      .filter(({ path }) => path.isCertain)
      .map(({ path, earlierPath, causes }) => ({ ...describeGain(path, earlierPath), causes })),
    notCompared: added
      .filter(({ path }) => !path.isCertain)
      .map(({ path, causes: [cause] }) => ({
        action: 'adds',
        subject: `a path to cluster-admin for ${formatIdentity(path.identity)}, through ${formatRoute(path)}`,
        why: 'outside-files',
        about: 'whether the two folders of that path are installed together',
        cause,
      })),
  }
}

function describeGain(
  path: AdminPath,
  earlierPath: AdminPath | undefined,
): Omit<EntryDraft<PermissionChange>, 'causes'> {
  const adminRoute = formatRoute(path)
  const unknownRole = earlierPath && listPathLinks(earlierPath).find(({ step }) => step.permissions.length === 0)
  return {
    change: 'gained',
    subject: subjectOfHolder(path.identity.holder),
    namespace: '',
    rule: {},
    adminRoute,
    danger: `become cluster-admin through ${adminRoute}`,
    ...(unknownRole && {
      isDangerUnknown: true,
      dependsOn: [`the earlier rules of ${unknownRole.step.grant.given.title}`],
    }),
    owner: path.step.grant.bound?.binding.object,
  }
}

/** Lists the rules, bindings, workloads, Secrets and service accounts of a path. */
function listSuspects(path: AdminPath, index: RbacIndex): Suspect[] {
  const links = listPathLinks(path)
  const ofRules = links.flatMap(({ step }) =>
    step.permissions.flatMap(({ grant, effective }) => listGrantSuspects(grant, effective, 'after')),
  )
  const uses = links.flatMap(({ entrance }) => entrance.use ?? [])
  const ofUses = uses.flatMap(({ object, path: accountPath, namespace, account }) => [
    ...[accountPath, accountPath.with(-1, AUTOMOUNT)].map(fieldPath => ({ object, path: fieldPath })),
    ...index.serviceAccounts
      .filter(located => located.namespace === namespace && located.model.metadata.name === account)
      .map(located => ({ object: located.object, path: [...located.model.path, AUTOMOUNT] })),
    { object, path: object.path },
  ])
  return [...ofRules, ...ofUses.map(place => ({ version: 'after' as const, ...place }))]
}
