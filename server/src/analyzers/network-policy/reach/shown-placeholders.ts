import type { ReachVerdict } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { subtractPorts } from '../evaluate/port-set.ts'
import { OTHER_POD } from './endpoints.ts'
import { matchesSelector, namesWorkloads, type Placeholder } from './placeholders.ts'

/**
 * Selects the placeholders that `reach` lists. Missing pods are listed if their verdicts differ from those of the pods
 * of other namespaces. The others are only listed if they have a connection that no listed end covers. `listVerdicts`
 * returns a pod's verdicts with the workloads in the scope, as indexes into `verdicts`.
 */
export function* selectShownPlaceholders(
  placeholders: readonly Placeholder[],
  verdicts: readonly ReachVerdict[],
  listVerdicts: (pod: PodEndpoint) => number[],
): Task<PodEndpoint[]> {
  const verdictsOf = memoize(listVerdicts)
  const shown = new Set<Placeholder>()
  function isNeeded(placeholder: Placeholder): boolean {
    const ownVerdicts = verdictsOf(placeholder.pod)
    const catchAllVerdicts = verdictsOf(OTHER_POD)
    if (placeholder.isMissing) return ownVerdicts.some((verdict, i) => verdict !== catchAllVerdicts[i])
    const coveringPods = listCoveringPods(placeholder, shown)
    return ownVerdicts.some(
      (verdict, i) => !coveringPods.some(pod => coversVerdict(verdicts[verdictsOf(pod)[i] ?? -1], verdicts[verdict])),
    )
  }
  for (const placeholder of placeholders.toSorted(compareBroadestFirst)) {
    yield
    if (placeholder.pod === OTHER_POD || isNeeded(placeholder)) shown.add(placeholder)
  }
  return placeholders.filter(placeholder => shown.has(placeholder)).map(({ pod }) => pod)
}

const compareBroadestFirst = ({ pod: a }: Placeholder, { pod: b }: Placeholder): number =>
  a.labels.size - b.labels.size || Number(a.namespace !== '') - Number(b.namespace !== '')

/** Lists the ends whose lines a reader also applies to a placeholder's pods: broader ones, and the workloads it names. */
function listCoveringPods({ pod, knownPods }: Placeholder, shown: ReadonlySet<Placeholder>): PodEndpoint[] {
  const broaderPods = [...shown]
    .filter(({ selector }) => selector && matchesSelector(selector, pod))
    .map(listed => listed.pod)
  return [OTHER_POD, ...broaderPods, ...(namesWorkloads(pod) ? knownPods : [])]
}

/** Checks whether a verdict allows everything that another verdict may allow. */
function coversVerdict(wider: ReachVerdict | undefined, narrower: ReachVerdict | undefined): boolean {
  if (!wider || !narrower) return false
  if (wider === narrower || wider.allowed === 'all' || narrower.allowed === 'none') return true
  if (narrower.allowed === 'depends' && wider.allowed !== 'depends') return false
  return subtractPorts(toPortSet(narrower), toPortSet(wider)).length === 0
}

const toPortSet = ({ ports }: ReachVerdict) => ports.map(range => ({ ...range, reasons: range.rules }))
