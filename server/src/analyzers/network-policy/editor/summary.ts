import { selectsAll } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Editing } from '../../editing.ts'
import { joinShortList } from '../../quoting.ts'
import { createPolicyContext } from '../policy-context.ts'
import { readNetworkPolicyObject } from '../policy-of.ts'
import { selectedWorkloads } from '../selected-pods.ts'
import { podSelectorInWords } from './selector-words.ts'

/** The workloads that a policy selects. If the files have none, the cluster still may, so the selector is described. */
export const summarizeNetworkPolicy: Editing['summary'] = (object, context) => {
  const policy = readNetworkPolicyObject(object, context)
  const { podSelector } = policy
  if (podSelector.incomplete) return undefined
  const selected = selectedWorkloads(createPolicyContext(object, policy, context)).map(({ name }) => name)
  const names = joinShortList(
    [...new Set(selected)].filter(name => name !== '' && !hasPlaceholder(name)),
    'and',
  )
  if (selectsAll(podSelector)) return `Selects all pods in its namespace${names && `, such as ${names}`}`
  return `Selects ${names || podSelectorInWords(podSelector)}`
}
