import { selectsAll } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Editing } from '../../contract/editing.ts'
import { joinShortList } from '../../shared/quoting.ts'
import { createPolicyContext } from '../policy-context.ts'
import { readNetworkPolicyObject } from '../policy-of.ts'
import { selectedWorkloads } from '../selected-pods.ts'

/** The workloads that a policy selects. An empty selector needs no summary, because it selects every pod. */
export const summarizeNetworkPolicy: Editing['summary'] = (object, context) => {
  const policy = readNetworkPolicyObject(object, context)
  const { podSelector } = policy
  if (podSelector.incomplete || selectsAll(podSelector)) return undefined
  const workloadNames = selectedWorkloads(createPolicyContext(object, policy, context)).map(({ name }) => name)
  const namesText = joinShortList(
    [...new Set(workloadNames)].filter(name => name !== '' && !hasPlaceholder(name)),
    'and',
  )
  return namesText === '' ? undefined : `Selects ${namesText}`
}
