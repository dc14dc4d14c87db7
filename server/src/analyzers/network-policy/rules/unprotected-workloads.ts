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
    why:
      'A pod that no policy selects accepts connections from everywhere and can connect to everything. A default-deny policy protects all pods of a namespace, including workloads that are added later.\n\n' +
      'Each namespace is reported once: at one of its policies, or at one of its workloads if it has no policies. The severity rises to warning if an unprotected workload has the port of a database, a message queue or an admin interface.',
    exceptions: [
      'The workload is in the namespace "default" or has no namespace, and "default" has no policies.',
      'The workload\'s namespace has no policies, and no NetworkPolicy in the checked files names a namespace other than "default".',
      'Only egress is unrestricted, and no policy in the namespace restricts egress for any pod.',
      'Only ingress is unrestricted, and all policies in the namespace are for egress. A workload with a sensitive port, such as a database port, is still reported.',
      'The workload has an annotation that exempts it from the NetworkPolicy check of kube-score, kube-linter or Polaris.',
      'The workload is a Helm hook without ports.',
      'The workload is a Job or CronJob without ports, and only its ingress is unrestricted.',
      'A Cilium policy isolates the pods, or a deny rule blocks their traffic with all pods or with the internet.',
      'The pods use hostNetwork.',
      'A policy in the namespace has a faulty podSelector that is reported separately, for example by netpol/selects-no-pods.',
      'The result may depend on something that Whichrule cannot evaluate, such as an unrendered template, a patch, a remote chart or a Calico policy.',
    ],
    fixes:
      'The quick fixes add a default-deny policy to the namespace. The new policy either blocks everything except DNS, or blocks only ingress. The fixes are not applied automatically, because they block connections that no policy allows yet.',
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
  const directionsByWorkloads = Map.groupBy(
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
