import { atValue } from '../../../yaml/path.ts'
import { bindingExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { EVERYBODY, listBindingEscalations } from '../analysis/escalation/escalating-grants.ts'
import { describePermission } from '../analysis/escalation/escalations.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { type RbacIndex, toLocatedObject } from '../evaluate/rbac-index.ts'
import { type IndexedBinding, isBindingModel } from '../model/model.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/granted-to-everybody',
  severity: 'warning',
  docs: {
    finds: 'A binding that grants write access or another powerful permission to everyone.',
    why: [
      'The group system:authenticated contains every user and service account of the cluster. With some cloud providers, it contains everyone who has an account with that provider. The group system:serviceaccounts contains every service account. A binding for system:unauthenticated or system:anonymous applies to anyone who can reach the API server without logging in.',
      'By default, Whichrule reports such a binding if its role allows writes or privilege escalation (see rbac/escalating-grant). If you enable the preset "security", bindings of all other roles are also reported. Their severity is warning if the subject needs no login, and otherwise information.',
    ].join('\n\n'),
    exceptions: [
      'Every cluster already grants this role to this subject. An example is system:discovery for system:authenticated.',
      'The role only lets users ask about their own identity or permissions, for example by creating selfsubjectaccessreviews. This does not count as a write, so only the preset "security" reports the binding.',
    ],
    bad: bindingExample(
      '{kind: Group, name: "system:authenticated", apiGroup: rbac.authorization.k8s.io}',
      '{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}',
    ),
    good: bindingExample('{kind: Group, name: developers, apiGroup: rbac.authorization.k8s.io}'),
  },
  messages: {
    anonymous:
      'This grants the role {role}{where} to everyone who can reach the API server: {name} needs no login.{allows}',
    authenticated:
      'This grants the role {role}{where} to every user and service account in the cluster: all are in {name}.{allows}',
    accounts:
      'This grants the role {role}{where} to every pod in the cluster: {name} contains all service accounts.{allows}',
  },
  check({ model, object }, { report, memo }) {
    if (!isBindingModel(model)) return
    for (const { kind, name, path } of model.subjects) {
      const who = EVERYBODY.get(`${kind} ${name}`)
      if (!who) continue
      const { strong, defaultSubjects } = memo(analyzeRole)
      const at = atValue([...path, 'name'])
      const data = { name, role: model.roleRef.name, where: object.kind === 'RoleBinding' ? ' in this namespace' : '' }
      if (strong) report(who, at, { ...data, allows: ` It allows ${describePermission(strong)}.` })
      else if (!defaultSubjects?.includes(`${kind} ${name}`)) {
        const severity = who === 'anonymous' ? 'warning' : 'information'
        report(who, at, { ...data, allows: '' }, { severity, preset: 'security' })
      }
    }
  },
})

/** The strongest permission that a binding grants, and the subjects that have its role in every cluster. */
function analyzeRole({ model, object, context }: RbacContext) {
  if (!isBindingModel(model)) return {}
  const index = getDeployedRbacIndex(object, context)
  const binding = toLocatedObject(object, model)
  return {
    strong: listBindingEscalations(binding, index)[0] ?? findWrite(binding, index),
    defaultSubjects: index.defaults.get(index.roleOf(binding).title)?.subjects,
  }
}

const WRITES = ['*', 'create', 'update', 'patch', 'delete', 'deletecollection']
const URL_WRITES = ['*', 'post', 'put', 'patch', 'delete']

/** They store nothing, and every cluster lets its users create them. */
const SELF_REVIEWS = ['selfsubjectaccessreviews', 'selfsubjectrulesreviews', 'selfsubjectreviews']

function findWrite(binding: IndexedBinding, index: RbacIndex): { verb: string; resource: string } | undefined {
  for (const { rule } of index.grantedRules(binding)) {
    const [url] = binding.namespace === '' ? rule.nonResourceURLs : []
    const resource = url ?? rule.resources.find(ruleResource => !SELF_REVIEWS.includes(ruleResource))
    const verb = rule.verbs.find(ruleVerb => (url === undefined ? WRITES : URL_WRITES).includes(ruleVerb))
    if (verb !== undefined && resource !== undefined) return { verb, resource }
  }
  return undefined
}
