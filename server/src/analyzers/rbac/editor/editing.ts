import { formatGrantingRule } from '../../../kubernetes/rule-number.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, Outline } from '../../contract/editing.ts'
import type { ExplanationDraft } from '../../contract/explanation.ts'
import { formatShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import { indexOtherRbacObjects } from '../evaluate/deployed-index.ts'
import { namespaceOfRbacObject } from '../model/defaults.ts'
import { type AnyBinding, type AnyRole, isBindingModel, isRoleModel } from '../model/model.ts'
import { formatRoleRule, formatSubject } from '../model/words.ts'
import { suggestBindingValues } from './binding-values.ts'
import type { EditedRule } from './edited-rule.ts'
import { listRbacExampleRequests } from './examples.ts'
import { rbacHover } from './hover.ts'
import { suggestRbacMetadataKeys, suggestRbacMetadataValues } from './metadata-words.ts'
import { suggestRbacNamespaces } from './namespace-values.ts'
import { readUnguardedRbac } from './read-one.ts'
import { listRbacRequestValues, suggestRbacRequestNames } from './request-values.ts'
import { suggestRoleRuleValues } from './rule-values.ts'
import { findAnnotationEditing } from './sdewan/in-annotation.ts'
import { TEMPLATES } from './templates.ts'

/** The answer at the end of a line: "allowed · Role shop/reader rule 1", "denied", "denied by the webhook". */
function answer(explanation: ExplanationDraft): string {
  if (explanation.kind !== 'rbac') return explanation.reason().text
  const { allowed, by, bucketPermission, dependsOn } = explanation.outcome
  if (allowed === 'depends') return `depends on ${formatShortList(dependsOn, unquoted)}`
  if (bucketPermission?.rbac && bucketPermission.webhook !== 'not-called') {
    const grantSuffix = bucketPermission.role ? ` · ${bucketPermission.role}` : ''
    return allowed ? `allowed${grantSuffix}` : 'denied by the webhook'
  }
  if (allowed) return by === undefined ? 'allowed' : `allowed · ${formatGrantingRule({ ...explanation.outcome, by })}`
  return 'denied'
}

/** The rules of a role, or the role and subjects of a binding. */
function outline(object: KubernetesObject, context: CheckContext): Outline[] {
  const model = readUnguardedRbac(object, context)
  if (!model) return []
  if (isRoleModel(model)) return rulesOf(model)
  return isBindingModel(model) ? subjectOutline(model) : []
}

const rulesOf = ({ rules }: AnyRole): Outline[] =>
  rules.map(rule => ({
    name: `${rule.index + 1} · ${formatRoleRule(rule)}`,
    at: atEntry(rule.path),
    selection: atKey([...rule.path, 'verbs']),
    children: [],
  }))

function subjectOutline(binding: AnyBinding): Outline[] {
  const { roleRef, subjects } = binding
  const roleEntries = roleRef.given
    ? [
        {
          name: `grants ${quoteIfNeeded(roleRef.kind)} ${quoteIfNeeded(roleRef.name)}`,
          path: roleRef.path,
          key: 'name',
        },
      ]
    : []
  const subjectEntries = subjects.map(subject => ({
    name: `to ${formatSubject(subject, namespaceOfRbacObject(binding))}`,
    path: subject.path,
    key: 'name',
  }))
  return [...roleEntries, ...subjectEntries].map(({ name, path, key }) => ({
    name,
    at: atEntry(path),
    selection: atKey([...path, key]),
    children: [],
  }))
}

/** The initial content of new structures, by schema path. Lines are inserted below the key. */
const SNIPPETS: Readonly<Record<string, string>> = {
  rules: `- apiGroups: [$1]\n  resources: [\${2:pods}]\n  verbs: [\${3:get, list, watch}]`,
  subjects: `- kind: \${1|ServiceAccount,User,Group|}\n  name: $2`,
  roleRef: `apiGroup: rbac.authorization.k8s.io\nkind: \${1|Role,ClusterRole|}\nname: $2`,
  'aggregationRule.clusterRoleSelectors': `- matchLabels:\n    \${1:rbac.example.com/aggregate-to-monitoring}: "true"`,
}

/** Suggests values for a string in a role, a binding, a service account or a guarded object. */
const values: Editing['values'] = (object, cursor, context) => {
  const { path, mark: cursorMarker } = cursor
  const [field, keyOrIndex, key] = path.slice(object.path.length)
  const index = indexOtherRbacObjects(object, context)
  const isFinishedValue = (text: string) => text !== '' && !text.includes(cursorMarker) && !hasPlaceholder(text)
  if (field === 'metadata') {
    if (keyOrIndex === 'namespace') return suggestRbacNamespaces([], index, context, isFinishedValue)
    return suggestRbacMetadataValues(object, cursor, context)
  }
  const model = readUnguardedRbac(object, context)
  if (!model) return []
  if (isRoleModel(model)) {
    const rule = field === 'rules' ? model.rules[Number(keyOrIndex)] : undefined
    const editedRule: EditedRule | undefined = rule && { rule, role: model, index, isWhole: isFinishedValue, context }
    if (!editedRule) return suggestRbacMetadataValues(object, cursor, context)
    return suggestRoleRuleValues(String(key), editedRule)
  }
  if (!isBindingModel(model)) return []
  return suggestBindingValues(path.slice(object.path.length), {
    binding: model,
    index,
    isWhole: isFinishedValue,
    context,
  })
}

/** The editor features for roles, bindings and service accounts. */
export const editing: Partial<Editing> = {
  hover: rbacHover,
  outline,
  values,
  keys: suggestRbacMetadataKeys,
  inString: findAnnotationEditing,
  snippets: () => SNIPPETS,
  templates: TEMPLATES,
  requestNames: suggestRbacRequestNames,
  requestValues: listRbacRequestValues,
  examples: listRbacExampleRequests,
  answer,
}
