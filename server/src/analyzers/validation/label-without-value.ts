import { truncate } from '../../base/wording.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { LabelSelector } from '../../objects/selectors.ts'
import { isUnsetNode } from '../../objects/struct-reader.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { atKey } from '../../yaml/path.ts'
import { valueBelow } from '../../yaml/template/written.ts'
import type { Finding } from '../contract/finding.ts'

/**
 * Reports matchLabels entries with a null value, which kubectl apply drops. `selected` names the selected objects in
 * the plural: "ClusterRoles".
 */
export function nullLabelFindings(object: KubernetesObject, selector: LabelSelector, selected: string): Finding[] {
  const { root, document } = object
  // In a patch, null removes the label.
  if ((root.open && !document.template) || document.problems.length > 0) return []
  const labels = valueBelow(root, [...selector.path.slice(object.path.length), 'matchLabels'])
  if (labels?.type !== 'mapping' || labels.hasOutput) return []
  const { all: fields } = fieldsOf(labels)
  const nullLabels = fields.filter(({ value }) => isUnsetNode(deref(value)))
  const selectsEverything = nullLabels.length === fields.length && selector.matchExpressions.length === 0
  return nullLabels.map(({ key }) => {
    const path = [...selector.path, 'matchLabels', key]
    return {
      rule: 'apiserver/label-without-value',
      severity: 'warning',
      message: `kubectl apply drops the label "${truncate(key, 40)}" because it has no value, so this selects ${selectsEverything ? 'all' : 'more'} ${selected}. Other clients store "". Add the value.`,
      at: atKey(path),
      fixes: [{ title: 'Change to "" (selects only the empty value)', changes: [{ op: 'set', path, value: '' }] }],
    }
  })
}
