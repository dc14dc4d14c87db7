/** Changes that give no subject in the files a permission, and that a reviewer still has to see. */
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { listAnd } from '../../../base/wording.ts'
import { podStorage } from '../../../cluster/read-pod-storage.ts'
import { forVersions, objectTitle, type Versions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft } from '../../diff.ts'
import { countPermissions, permissionsInWords } from '../../granted-rule.ts'
import { formatShortList, identity } from '../../quoting.ts'
import { serializeRoleRule } from '../aggregate.ts'
import { aggregatedInto } from '../default-roles.ts'
import type { IndexedRole } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import type { Holding } from './holdings.ts'
import { joinRules } from './join-rules.ts'
import { dangerOf, uncoveredParts } from './single-permissions.ts'

type NotCompared = NonNullable<DiffDraft['notCompared']>

export function beyondSubjects(
  indexes: Versions<RbacIndex>,
  holdings: ReadonlyMap<string, Holding[]>,
  compared: Compared,
): DiffDraft {
  const { before, after } = indexes
  const effectOf = (role: IndexedRole | undefined) =>
    role && [aggregatedInto(role.model), role.model.rules.map(serializeRoleRule).sort()].join()
  const changed = after.roles.filter(
    role =>
      role.model.rules.length > 0 &&
      compared.changes.isChanged('after', role.object) &&
      effectOf(role) !== effectOf(before.role(role.namespace, role.model.metadata.name)),
  )
  const granted = new Set(changed.length > 0 ? [...holdings.values()].flat().map(({ given }) => given.rules) : [])
  const used = new Set([...granted].flat().map(({ from }) => from))
  const unbound = changed.filter(role => after.bindingsOf(role).length === 0 && !used.has(role))
  const separate = unbound.filter(({ model }) => !aggregatedInto(model))
  const titles = formatShortList(
    separate.map(({ title }) => title),
    identity,
  )
  return {
    notCompared: [...unbound.flatMap(role => inDefaultRole(role, indexes, compared)), ...otherAccounts(compared)],
    notes: separate.length > 0 ? [`Changed, but no binding in these files grants it: ${titles}.`] : [],
  }
}

/** Every cluster can have bindings for view, edit and admin. */
function inDefaultRole(
  { object, model }: IndexedRole,
  indexes: Versions<RbacIndex>,
  { changes }: Compared,
): NotCompared {
  const name = aggregatedInto(model)
  if (name === undefined) return []
  const rules = forVersions(version =>
    indexes[version].resolve({ kind: 'ClusterRole', name }, '').rules.map(({ rule }) => rule),
  )
  const gained = model.rules
    .filter(rule => countPermissions(rule) <= INPUT_LIMITS.listedPermissions)
    .flatMap(rule => uncoveredParts(rule, '', rules.before))
  if (gained.length === 0) return []
  const danger = gained.map(rule => dangerOf(rule, '', () => rules.after, indexes.after)).find(Boolean)
  const what = listAnd(joinRules(gained).map(permissionsInWords))
  const reason = `who has the default role ${name}: they gain ${what}${danger ? `, and can ${danger}` : ''}`
  return [{ reason, cause: changes.causes([{ version: 'after', object, path: model.path }])[0] }]
}

/** The pods of a workload have the permissions of its account. */
function otherAccounts({ before, after, changes }: Compared): NotCompared {
  const old = new Map(before.context.cluster.workloads.map(one => [one.object, one]))
  return after.context.cluster.workloads.flatMap(workload => {
    const { object, podPath } = workload
    const counterpart = changes.isChanged('after', object) ? changes.counterpart('after', object) : undefined
    const was = counterpart && old.get(counterpart)
    const [from, to] = was ? [was, workload].map(one => podStorage(one).serviceAccountName) : []
    if (from === to) return []
    const path = [...podPath.slice(0, -1), 'spec', 'serviceAccountName']
    const reason = `what ${objectTitle(object)} can do as ServiceAccount ${to} instead of ${from}`
    return { reason, cause: changes.causes([{ version: 'after', object, path }])[0] }
  })
}
