import type { KubernetesObject } from '../../../objects/object.ts'
import { atEntry, atKey } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../context.ts'
import type { Editing, Outline } from '../../editing.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { formatShortList, identity, quoteIfNeeded } from '../../quoting.ts'
import { namespaceOf } from '../defaults.ts'
import { indexOfOthers } from '../deployed-index.ts'
import { type AnyBinding, type AnyRole, isBinding, isRole } from '../model.ts'
import { inAnnotation } from '../sdewan/editor/in-annotation.ts'
import { ruleInWords, subjectInWords } from '../words.ts'
import { bindingValues } from './binding-values.ts'
import type { EditedRule } from './edited-rule.ts'
import { examples } from './examples.ts'
import { hover } from './hover.ts'
import { keys, metadataValues } from './metadata-words.ts'
import { namespaceValues } from './namespace-values.ts'
import { rbacObject } from './read-one.ts'
import { requestLabels, requestNames } from './request-words.ts'
import { ruleValues } from './rule-values.ts'
import { questions, summary } from './summary.ts'
import { TEMPLATES } from './templates.ts'

/** The answer at the end of a line: "allowed · Role shop/reader rule 1", "denied", "denied by the webhook". */
function answer(explanation: ExplanationDraft): string {
  if (explanation.kind !== 'rbac') return explanation.reason().text
  const { allowed, by, bucketPermission, dependsOn } = explanation.outcome
  if (allowed === 'depends') return `depends on ${formatShortList(dependsOn, identity)}`
  if (bucketPermission?.rbac && bucketPermission.webhook !== 'not-called') {
    const via = bucketPermission.by.includes(' ') ? ` · ${bucketPermission.by}` : ''
    return allowed ? `allowed${via}` : 'denied by the webhook'
  }
  if (allowed) return by === undefined ? 'allowed' : `allowed · ${ruleOf(by)}`
  return 'denied'
}

/** Messages count from 1: "Role shop/reader rules[0]" becomes "Role shop/reader rule 1". */
const ruleOf = (by: string): string => by.replace(/ rules\[(\d+)\]$/, (_, index) => ` rule ${Number(index) + 1}`)

/** The rules of a role, or the role and subjects of a binding. */
function outline(object: KubernetesObject, context: CheckContext): Outline[] {
  const model = rbacObject(object, context)
  if (!model) return []
  if (isRole(model)) return rulesOf(model)
  return isBinding(model) ? subjectOutline(model) : []
}

const rulesOf = ({ rules }: AnyRole): Outline[] =>
  rules.map(rule => ({
    name: `${rule.index + 1} · ${ruleInWords(rule)}`,
    at: atEntry(rule.path),
    selection: atKey([...rule.path, 'verbs']),
    children: [],
  }))

function subjectOutline(binding: AnyBinding): Outline[] {
  const { roleRef, subjects } = binding
  const role = roleRef.given
    ? [
        {
          name: `grants ${quoteIfNeeded(roleRef.kind)} ${quoteIfNeeded(roleRef.name)}`,
          path: roleRef.path,
          key: 'name',
        },
      ]
    : []
  const bound = subjects.map(subject => ({
    name: `to ${subjectInWords(subject, namespaceOf(binding))}`,
    path: subject.path,
    key: 'name',
  }))
  return [...role, ...bound].map(({ name, path, key }) => ({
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
  const { path, mark } = cursor
  const [field, step, key] = path.slice(object.path.length)
  const index = indexOfOthers(object, context)
  const isWhole = (text: string) => text !== '' && !text.includes(mark) && !hasPlaceholder(text)
  if (field === 'metadata') {
    if (step === 'namespace') return namespaceValues([], index, context, isWhole)
    return metadataValues(object, cursor, context)
  }
  const model = rbacObject(object, context)
  if (!model) return []
  if (isRole(model)) {
    const rule = field === 'rules' ? model.rules[Number(step)] : undefined
    const asked: EditedRule | undefined = rule && { rule, role: model, index, isWhole, context }
    if (!asked) return metadataValues(object, cursor, context)
    return ruleValues(String(key), asked)
  }
  if (!isBinding(model)) return []
  return bindingValues(path.slice(object.path.length), { binding: model, index, isWhole, context })
}

/** The editor features for roles, bindings and service accounts. */
export const editing: Partial<Editing> = {
  hover,
  outline,
  values,
  keys,
  inString: inAnnotation,
  snippets: () => SNIPPETS,
  templates: TEMPLATES,
  summary,
  questions,
  requestNames,
  requestLabels,
  examples,
  answer,
}
