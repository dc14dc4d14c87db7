import { findFurtherVerb } from '../../../../kubernetes/further-verbs.ts'
import { formatMinor } from '../../../../kubernetes/version.ts'
import { atValue } from '../../../../yaml/path.ts'
import { subresourceOf } from '../../../access-lists/access-lists.ts'
import { defineCheck } from '../../../contract/rule.ts'
import {
  createWorstGrantFinder,
  findGrantingBindings,
  isDangerousGrant,
} from '../../analysis/escalation/escalating-grants.ts'
import { findEscalations } from '../../analysis/escalation/escalations.ts'
import type { RbacContext } from '../../analysis/rbac-context.ts'
import { listResourceRules } from '../../analysis/resource-rules.ts'
import { getDeployedRbacIndex } from '../../evaluate/deployed-index.ts'
import { toLocatedObject } from '../../evaluate/rbac-index.ts'
import { isRoleModel, type PolicyRule } from '../../model/model.ts'

/** Clients connect with a POST (create) or a WebSocket (get), so "get" on pods/exec is not read access. */
export default defineCheck<RbacContext>()({
  severity: 'information',
  messages: {
    connects: '"get" on {item} is more than read access: it allows WebSocket connections, so {what}.',
    'not-enough': '"get" alone does not allow {item}: Kubernetes {minor} and later also requires "create".',
    either:
      'Before Kubernetes {minor}, "get" on {item} is more than read access: {what}. Later versions also require "create".',
  },
  check(context, { report, version, memo }) {
    const created = createdIn(context)
    const { gates, isVersionAssumed } = context.context
    for (const { rule } of listResourceRules(context)) {
      if (!rule.verbs.includes('get') || !rule.apiGroups.includes('')) continue
      const [item, what] = [...CONNECTS].find(([name]) => rule.resources.includes(name) && !created.has(name)) ?? []
      if (item === undefined || what === undefined) continue
      const at = atValue([...rule.path, 'resources', rule.resources.indexOf(item)])
      const further = findFurtherVerb('get', '', item, version, gates)
      const data = { item, what, minor: formatMinor(further?.since ?? version) }
      if (further && !isVersionAssumed) report('not-enough', at, data)
      else {
        const isGrave = !further && memo(createDangerTest)({ ...rule, resources: [item], verbs: ['create'] })
        report(further ? 'either' : 'connects', at, data, { severity: isGrave ? 'warning' : 'information' })
      }
    }
  },
})

/** Returns a predicate that checks whether a rule would be a dangerous grant with this role's bindings. */
function createDangerTest({ object, context, model }: RbacContext): (rule: PolicyRule) => boolean {
  const index = getDeployedRbacIndex(object, context)
  const grantOf = createWorstGrantFinder(index)(
    isRoleModel(model) ? findGrantingBindings(toLocatedObject(object, model), index) : [],
  )
  return rule => findEscalations([rule]).some(({ escalation }) => isDangerousGrant(grantOf(escalation)))
}

const CONNECTS: ReadonlyMap<string, string> = new Map([
  ['pods/exec', 'its holder can run commands in pods'],
  ['pods/attach', 'its holder can attach to the main process of pods'],
  ['pods/portforward', 'its holder can connect to every port of pods'],
])

/** The subresources for which some rule of the role also grants create. */
function createdIn({ model }: RbacContext): ReadonlySet<string> {
  const creating = isRoleModel(model) ? model.rules.filter(isCreating) : []
  const granted = new Set(creating.flatMap(({ resources }) => resources))
  const isGranted = (item: string) => granted.has('*') || granted.has(item) || granted.has(`*/${subresourceOf(item)}`)
  return new Set([...CONNECTS.keys()].filter(isGranted))
}

const isCreating = ({ verbs, apiGroups }: PolicyRule): boolean =>
  (verbs.includes('create') || verbs.includes('*')) && (apiGroups.includes('') || apiGroups.includes('*'))
