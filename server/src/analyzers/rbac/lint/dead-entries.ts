import { normalizeRequest } from '../../../request/normalize.ts'
import type { Finding } from '../../finding.ts'
import { createRuleMemo, type Rule } from '../../rule.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import { isRoleModel, type PolicyRule } from '../model.ts'
import { RBAC_GROUP } from '../names.ts'
import type { RbacContext } from '../rbac-context.ts'

/**
 * For a rule that reports entries which match no request. Anyone who writes a role or a binding must have each entry that
 * it grants, and kube-apiserver compares them literally. So in a role that can do that, such an entry may have an effect:
 * hints are left out, and the other problems say so. The rule's messages use "{matches} nothing", which only becomes
 * "grants nothing" where that is true.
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

/** What can be written, and the verb and resources with which kube-apiserver skips the comparison. */
const EXEMPTIONS = [
  { written: 'roles', verb: 'escalate', on: ['roles'] },
  { written: 'clusterroles', verb: 'escalate', on: ['clusterroles'] },
  { written: 'rolebindings', verb: 'bind', on: ['roles', 'clusterroles'] },
  { written: 'clusterrolebindings', verb: 'bind', on: ['clusterroles'] },
]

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
