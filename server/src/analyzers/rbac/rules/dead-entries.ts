import { normalizeRequest } from '../../../request/model/normalize.ts'
import type { Finding } from '../../contract/finding.ts'
import { createRuleMemo, type Rule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import { isRoleModel, type PolicyRule } from '../model/model.ts'
import { RBAC_GROUP } from '../model/names.ts'

/**
 * Wraps a lint rule that reports role entries which match no request, and softens its findings for roles that can write
 * roles or bindings.
 * Escalation prevention requires the writer to have every entry that it grants, compared literally, so such a role may
 * need a dead entry. For these roles, hints are dropped, other findings get a caveat, and "{matches} nothing" in a
 * message is rendered as "matches nothing" instead of "grants nothing".
 */
export const withDeadEntryCaveat = (rule: Rule<RbacContext>): Rule<RbacContext> => ({
  ...rule,
  run(context, version, memo = createRuleMemo(context, version)) {
    const findings = rule.run(context, version, memo, { matches: 'grants' })
    if (findings.length === 0 || !memo(grantsOwnEntries)) return findings
    const reworded = rule.run(context, version, memo, { matches: 'matches' })
    return reworded.filter(({ severity }) => severity !== 'hint').map(withCaveat)
  },
})

const withCaveat = (finding: Finding): Finding => ({
  ...finding,
  message: `${finding.message} The role may still need it to create roles or bindings that contain it.`,
})

/** For each RBAC resource, the verb and resources that exempt its writer from escalation prevention. */
const EXEMPTIONS = [
  { written: 'roles', verb: 'escalate', on: ['roles'] },
  { written: 'clusterroles', verb: 'escalate', on: ['clusterroles'] },
  { written: 'rolebindings', verb: 'bind', on: ['roles', 'clusterroles'] },
  { written: 'clusterrolebindings', verb: 'bind', on: ['clusterroles'] },
]

/** Checks whether the role can write roles or bindings, and is subject to escalation prevention when it does. */
function grantsOwnEntries({ model }: RbacContext): boolean {
  if (!isRoleModel(model)) return false
  const forEveryName = model.rules.filter(({ resourceNames }) => resourceNames.length === 0)
  return EXEMPTIONS.some(
    ({ written, verb, on }) =>
      ['create', 'update', 'patch'].some(write => allows(model.rules, write, written)) &&
      !on.every(resource => allows(forEveryName, verb, resource)),
  )
}

/** Whether the rules allow it for at least one name. */
function allows(rules: readonly PolicyRule[], verb: string, resource: string): boolean {
  const request = normalizeRequest({ user: '', verb, apiGroup: RBAC_GROUP, resource })
  return rules.some(rule => roleRuleAllows({ ...rule, resourceNames: [] }, request) === true)
}
