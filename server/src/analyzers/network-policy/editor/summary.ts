import { selectsAll } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Editing } from '../../editing.ts'
import { joined } from '../../quoting.ts'
import { policyContextOf } from '../policy-context.ts'
import { policyOf } from '../policy-of.ts'
import { selectedWorkloads } from '../selected-pods.ts'
import { podsInWords } from './selector-words.ts'

/** The workloads that a policy selects. If the files have none, the cluster still may, so the selector is described. */
export const summary: Editing['summary'] = (object, context) => {
  const policy = policyOf(object, context)
  const { podSelector } = policy
  if (podSelector.incomplete) return undefined
  const selected = selectedWorkloads(policyContextOf(object, policy, context)).map(({ name }) => name)
  const names = joined(
    [...new Set(selected)].filter(name => name !== '' && !hasPlaceholder(name)),
    'and',
  )
  if (selectsAll(podSelector)) return `Selects all pods in its namespace${names && `, such as ${names}`}`
  return `Selects ${names || podsInWords(podSelector)}`
}
