import { memoizeByObject, once } from '../../../../base/memoize.ts'
import { normalizeRequest, type RequestAttributes } from '../../../../request/model/normalize.ts'
import { mainRequest, parseRequest } from '../../../../request/parse-request.ts'
import { listEquivalentActions } from './equivalent-actions.ts'
import rows from './operations.json' with { type: 'json' }

/** Something that people search for in an audit log, with typical requests. */
export interface Operation {
  id: string
  group: string
  title: string
  why: string
  /** Whether not logging this operation is a serious omission. False if there are good reasons to exclude it. */
  isBlindSpot: boolean
  requests: readonly TypicalRequest[]
}

interface OperationRow extends Omit<Operation, 'requests'> {
  requests: { action: string; senders: string[] }[]
}

export interface TypicalRequest {
  /** "get secrets db -n shop --as alice" */
  text: string
  /** `text` without the user. */
  action: string
  sender: SenderType
  request: RequestAttributes
}

export type SenderType = keyof typeof SENDERS

const SENDERS = {
  person: '--as alice',
  admin: '--as kubernetes-super-admin --as-group system:masters --as-group system:authenticated',
  workload: '--as system:serviceaccount:shop:web',
  anonymous: '--as system:anonymous',
  'no-one': 'as nobody',
}

/** The operations, from the CIS benchmark (3.2.2), the audit rules of Falco, and experience. */
export const listAuditOperations = once((): readonly Operation[] =>
  (rows as readonly OperationRow[]).map(({ requests, ...operation }) => ({
    ...operation,
    requests: requests.flatMap(({ action, senders }) =>
      senders.flatMap(sender => parseTypicalRequest(action, sender as SenderType)),
    ),
  })),
)

/** Returns the operation's typical requests, followed by requests that have the same effect with another verb. */
export const listEquivalentRequests = memoizeByObject(({ requests }: Operation): TypicalRequest[] => {
  const derived = requests.flatMap(({ action, sender, request }) =>
    listEquivalentActions(action, request).flatMap(equivalentAction => parseTypicalRequest(equivalentAction, sender)),
  )
  const keyOf = ({ sender, request: { verb, resource, subresource, namespace, path } }: TypicalRequest) =>
    [sender, verb, resource, subresource, namespace, resource ? '' : path].join()
  const listed = new Set(requests.map(keyOf))
  return [
    ...requests,
    ...new Map(
      derived.filter(request => !listed.has(keyOf(request))).map(request => [keyOf(request), request]),
    ).values(),
  ]
})

/**
 * Returns the operation's requests for each type of authenticated user, in both an ordinary namespace and kube-system.
 * Policies often treat these cases differently.
 */
export const listOperationVariations = memoizeByObject((operation: Operation): TypicalRequest[] => {
  const actions = listEquivalentRequests(operation)
    .filter(({ sender }) => AUTHENTICATED.includes(sender))
    .map(({ action }) => action)
  const moved = actions.map(action =>
    action.replace(/-n (shop|kube-system)/, (_, name) => (name === 'shop' ? '-n kube-system' : '-n shop')),
  )
  return [...new Set([...actions, ...moved])].flatMap(action =>
    AUTHENTICATED.flatMap(sender => parseTypicalRequest(action, sender)),
  )
})

const AUTHENTICATED: readonly SenderType[] = ['person', 'admin', 'workload']

function parseTypicalRequest(action: string, sender: SenderType, flags = SENDERS[sender]): TypicalRequest[] {
  const user = action.includes(' /') ? flags.replace('--as', 'as') : flags
  const text = `${action} ${user}`
  const request = mainRequest(parseRequest(text))
  return request ? [{ text, action, sender, request: normalizeRequest(request) }] : []
}
