import { groupBy } from '../../../base/group-by.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { isFinalObject, isSameObject } from '../../../objects/object.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule, type RuleContext } from '../../contract/rule.ts'
import { listOptOutConditions, type NamespaceCoverage, namespaceCoverage, needsPolicy } from '../analysis/coverage.ts'
import { defaultDenyFixes, type Host } from '../analysis/default-deny.ts'
import { diagnosePolicySelector } from '../analysis/diagnosis/policy-selector.ts'
import { type ClusterContext, isOtherPolicy, type PolicyContext } from '../analysis/policy-context.ts'
import { listSensitivePorts } from '../analysis/sensitive-ports.ts'
import { CLUSTER_WIDE } from '../evaluate/policies.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import type { Direction } from '../model/model.ts'
import { DIRECTIONS, policySpecPath, SECTIONS } from '../model/parts.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from './example.ts'

const example = (selector: string): string =>
  joinDocuments(networkPolicyExample(`podSelector:${selector}\npolicyTypes: [Ingress]`, 'deny'), WEB_DEPLOYMENT)

const DEFINITION = {
  id: 'netpol/unprotected-workloads',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'A workload that no policy protects, although the files contain network policies.',
    why: 'A pod that no policy selects accepts connections from everywhere and can connect to everything. A default deny also protects workloads that are added later. If a database, a queue or an admin port is open, the severity is warning. Each namespace is reported once: at one of its policies, or else at one of its workloads.',
    exceptions: [
      'Namespaces without policies if they are "default" or if no policy names its namespace, and directions that the policies of a namespace leave alone, unless a database is open; "whichrule reach" counts those. Workloads that are exempt from this check of kube-score, kube-linter or Polaris, Helm hooks without ports, and the ingress of jobs without ports. Pods that a policy of Cilium isolates, or for which a Deny rule matches all pods or the internet. Pods with hostNetwork, namespaces with a selector that another rule reports, and results that templates, patches or policies of other engines can change.',
    ],
    fixes:
      'Adds a default deny for the namespace that only allows DNS, or one for ingress alone. Not applied automatically, because it blocks all connections that no policy allows yet.',
    bad: example('\n  matchLabels:\n    role: payments'),
    good: example(' {}'),
  },
  messages: {
    open: 'In {where}, no policy restricts {gaps}. Add a default deny.',
    server: '{kind} "{name}" opens {server} to every pod: in {where}, no policy restricts {gaps}. Add a default deny.',
  },
} as const

type Report = RuleContext<unknown, keyof typeof DEFINITION.messages>['report']

export default defineRule<PolicyContext>()({
  ...DEFINITION,
  check(context, { report }) {
    const { policy, object } = context
    const namespace = namespaceOfPolicy(policy)
    const leading = context.leadingPolicyIn(namespace)
    if (!leading || isOtherPolicy(context, leading) || policy.incomplete) return
    // Unrelated files without a namespace all count as "default".
    const coverage = namespaceCoverage(
      namespace,
      context,
      workload => namespace !== 'default' || context.areTogether(object, workload.object),
    )
    if (DIRECTIONS.every(direction => coverage[direction].length === 0) || hasOtherCause(context)) return
    reportUnprotectedWorkloads(
      { namespace, object, metadata: policy.metadata },
      atKey(policySpecPath(policy)),
      coverage,
      context,
      report,
    )
  },
})

/** The same rule for a namespace that has no policy to report it at. */
export const workloadWithoutPoliciesRule = defineRule<ClusterContext & { workload: Workload }>()({
  ...DEFINITION,
  check(context, { report }) {
    const { workload } = context
    const unprotectedNamespace = context.withoutPolicies(workload.namespace)
    if (!unprotectedNamespace || !isSameObject(unprotectedNamespace.leading.object, workload.object)) return
    reportUnprotectedWorkloads(
      workload,
      atValue([...workload.metadata.path, 'name']),
      unprotectedNamespace.coverage,
      context,
      report,
    )
  },
})

/**
 * Reports a namespace's unprotected workloads as one problem. A direction counts if a policy of the namespace isolates
 * it. Ingress also counts if the namespace has no policies, or a sensitive port is open.
 */
function reportUnprotectedWorkloads(
  host: Host,
  at: Place,
  coverage: NamespaceCoverage,
  context: ClusterContext,
  report: Report,
): void {
  const { namespace } = host
  const namespacedPolicies = context.index.applicableIn(namespace).filter(indexed => indexed.namespace !== CLUSTER_WIDE)
  const isIsolated = (direction: Direction) =>
    namespacedPolicies.some(({ policy }) => isolatesDirection(policy, direction))
  const hasPolicies = DIRECTIONS.some(isIsolated)
  const [exposedServer] = coverage.Ingress.flatMap(serversIn)
  const isIsolationExpected = (direction: Direction) =>
    (direction === 'Ingress' && (exposedServer || !hasPolicies)) || isIsolated(direction)
  const unprotectedDirections = DIRECTIONS.filter(
    direction => coverage[direction].some(pod => needsPolicy(pod, direction)) && isIsolationExpected(direction),
  )
  if (unprotectedDirections.length === 0) return
  const directionsByWorkloads = groupBy(
    unprotectedDirections,
    direction =>
      `${coverage[direction].length} of ${coverage.total} workloads in these files (${namesOf(coverage[direction])})`,
  )
  const phrases = Array.from(
    directionsByWorkloads,
    ([workloadsText, directions]) =>
      `${directions.map(direction => SECTIONS[direction]).join(' or ')} for ${workloadsText}`,
  )
  const related = unprotectedDirections.flatMap(direction =>
    coverage[direction].slice(0, DISPLAY_LIMITS.items).map(({ object, metadata }) => ({
      object,
      at: atKey(metadata.path),
      message: `No policy restricts its ${SECTIONS[direction]}.`,
    })),
  )
  const data = {
    ...exposedServer,
    where: hasPolicies ? 'this namespace' : `namespace "${namespace}"`,
    gaps: phrases.join(' or '),
  }
  report(exposedServer ? 'server' : 'open', at, data, {
    ...(exposedServer && { severity: 'warning' }),
    related,
    fixes: defaultDenyFixes(host, unprotectedDirections, context.lookup),
  })
}

const namesOf = (workloads: readonly { name: string }[]): string =>
  [...workloads.slice(0, 2).map(({ name }) => name), ...(workloads.length > 2 ? ['…'] : [])].join(', ')

const serversIn = (pod: Workload) =>
  listSensitivePorts(pod).map(({ server }) => ({ kind: pod.kind, name: pod.name, server }))

/**
 * Checks whether a misspelled selector or an opt-out label may be the cause, which other lint rules report, or whether
 * a patch may change a selector.
 */
const hasOtherCause = (context: PolicyContext): boolean =>
  context.lookup
    .policiesIn(namespaceOfPolicy(context.policy))
    .some(
      ({ policy, object }) =>
        !isFinalObject(object) ||
        listOptOutConditions(policy).length > 0 ||
        diagnosePolicySelector({ ...context, policy, object }),
    )
