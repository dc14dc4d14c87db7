/**
 * Asks the user to repeat a request with pod labels. Policies select pods by label, so an edit needs labels even if no
 * file has them.
 */

import { listAnd } from '../../../base/wording.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { INTERNET } from '../../../request/well-known-ends.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { isTheInternet } from '../evaluate/public-addresses.ts'
import { SIDES, selectPolicies, type TrafficSide } from '../evaluate/selection.ts'
import { formatLabels } from '../explain/resolve-ends.ts'
import { formatNeededPort, type NeededConnection } from './needed.ts'
import { lacksLabels } from './selectors.ts'
import { ENDS, findDenyingSides } from './sides.ts'

/**
 * Returns advice to add labels to the request if an end has no known labels and its policies deny the connection, or
 * would deny it with the suggested labels.
 */
export function whySelectedEndIsUnknown(needed: NeededConnection, evaluator: Evaluator): string | undefined {
  const isDenied = (side: TrafficSide, connection: NeededConnection) =>
    findDenyingSides(connection, evaluator).some(denying => denying.side === side)
  const sides = SIDES.filter(side => lacksLabels(needed[ENDS[side].selectedEnd])).filter(
    side => isDenied(side, needed) || isDenied(side, withSuggestedLabels(needed, [side], evaluator)),
  )
  return sides.length > 0 ? formatRequestWithLabels(needed, sides, evaluator) : undefined
}

/** Formats that advice, with an example request that has labels for the selected ends of `sides`. */
export function formatRequestWithLabels(
  needed: NeededConnection,
  sides: readonly TrafficSide[],
  evaluator: Evaluator,
): string {
  const titles = sides.map(side => needed[ENDS[side].selectedEnd].title)
  const { from, to, ports } = withSuggestedLabels(needed, sides, evaluator)
  const [source, destination] = [from, to].map(end => (isTheInternet(end) ? INTERNET : end.title))
  const request = [source, '->', destination, ...ports.slice(0, 1).map(formatNeededPort)].join(' ')
  return `No file shows the labels of ${listAnd(titles)}. Name the pods by their labels, as in "${request}"`
}

/**
 * Returns a copy of the connection with guessed labels on the client (side "egress"), the server ("ingress"), or both.
 */
function withSuggestedLabels(
  connection: NeededConnection,
  sides: readonly TrafficSide[],
  evaluator: Evaluator,
): NeededConnection {
  const labeledConnection = { ...connection }
  for (const side of sides) {
    const pod = connection[ENDS[side].selectedEnd]
    if (pod.type === 'address') continue
    const labels = suggestLabels(pod, evaluator)
    const title = formatNamespacedName(pod.namespace, `(${formatLabels(labels)})`)
    labeledConnection[ENDS[side].selectedEnd] = { ...pod, title, labels, unknown: false }
  }
  return labeledConnection
}

/**
 * Guesses a pod's labels from the podSelector of a policy whose name or label value is a prefix of the pod's name:
 * "almanac" for "almanac-0". This is a heuristic, so the labels are only shown as an example, and no edit relies on
 * them.
 */
function suggestLabels(pod: PodEndpoint, { index }: Evaluator): Labels {
  const { name = '' } = pod
  const lengthInName = (word: string) => (`${name}-`.startsWith(`${word}-`) ? word.length : 0)
  const namesakes = selectPolicies(pod, index)
    .map(({ indexed: { policy } }) => ({
      labels: policy.podSelector.matchLabels,
      length: Math.max(...[policy.metadata.name, ...policy.podSelector.matchLabels.values()].map(lengthInName)),
    }))
    .filter(({ labels, length }) => labels.size > 0 && length > 0)
  return namesakes.sort((a, b) => b.length - a.length)[0]?.labels ?? new Map([['KEY', 'VALUE']])
}
