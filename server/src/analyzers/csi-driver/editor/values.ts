import type { CheckContext } from '../../contract/context.ts'
import type { Editing, ValueSuggestion } from '../../contract/editing.ts'
import { createDriverContext } from '../evaluate/cluster/driver-context.ts'
import { DEFAULT_TOKEN, SHORTEST_TOKEN } from '../model/words.ts'

/** Suggested values for a field of the CSIDriver. */
export const suggestDriverValues: Editing['values'] = (object, { path, mark }, context) => {
  const relativePath = path.slice(object.path.length)
  const place = relativePath.filter(step => typeof step === 'string').join('.')
  switch (place) {
    case 'metadata.name':
      return names(mark, context)
    case 'spec.tokenRequests.audience':
      return AUDIENCES
    case 'spec.tokenRequests.expirationSeconds':
      return LIFETIMES
    case 'spec.nodeAllocatableUpdatePeriodSeconds':
      return PERIODS
  }
  return []
}

/** Drivers that the files use, but that have no CSIDriver. */
function names(mark: string, { deployed }: CheckContext): ValueSuggestion[] {
  const clusterContext = deployed?.().memo(createDriverContext)
  if (!clusterContext) return []
  const { drivers, uses, plugins } = clusterContext
  const used = [...uses].map(([value, [use]]): ValueSuggestion => ({ value, ...(use && { detail: use.title }) }))
  const registered = [...plugins.registered]
    .filter(name => !uses.has(name))
    .map((value): ValueSuggestion => ({ value, detail: 'registered by a DaemonSet' }))
  return [...used, ...registered].filter(({ value }) => !drivers.has(value) && !value.includes(mark))
}

const number = (value: number, detail: string): ValueSuggestion => ({ value: String(value), isNumber: true, detail })

const LIFETIMES = [number(DEFAULT_TOKEN, '1 hour'), number(SHORTEST_TOKEN, 'minimum'), number(86_400, '1 day')]
const PERIODS = [number(60, '1 minute'), number(10, 'minimum')]

const AUDIENCES: ValueSuggestion[] = [
  { value: 'vault', detail: 'HashiCorp Vault' },
  { value: 'sts.amazonaws.com', detail: 'AWS, IAM roles for service accounts' },
  { value: 'pods.eks.amazonaws.com', detail: 'AWS, EKS pod identity' },
  { value: 'api://AzureADTokenExchange', detail: 'Azure, workload identity' },
  { value: '', detail: 'the API server' },
]
