import type { Workload } from '../../../workloads/workload.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule, type RuleContext } from '../../rule.ts'
import { wordsOf } from '../admits-caller.ts'
import { namespaceCoverage, optOutsOf } from '../coverage.ts'
import { defaultDenyFixes } from '../default-deny.ts'
import { namespaceOf } from '../defaults.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../example.ts'
import { MOST_COMPARED } from '../lookup.ts'
import type { Direction } from '../model.ts'
import { DIRECTIONS, SECTIONS, specPath } from '../parts.ts'
import { isFinal } from '../pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { isPublicSsh, serversOf } from '../sensitive-ports.ts'
import { findUnmatchedSelector } from '../unmatched-selector.ts'

const example = (selector: string): string =>
  joinDocuments(networkPolicyExample(`podSelector:${selector}\npolicyTypes: [Ingress]`, 'deny'), WEB_DEPLOYMENT)

const messages = {
  open: 'In {where}, no policy restricts {gaps}. Add a default deny.',
  server: '{kind} "{name}" opens {server} to every pod: in {where}, no policy restricts {gaps}. Add a default deny.',
}

export default defineRule<PolicyContext>()({
  id: 'netpol/unprotected-workloads',
  severity: 'information',
  docs: {
    finds:
      'Workloads that no policy protects, in files that use policies. Each namespace is reported once: at one of its policies, or else at a policy of the first namespace that has any.',
    why: 'A pod that no policy selects accepts connections from everywhere and can connect to everything. A default deny also protects workloads that are added later. If a database, a queue or an admin port is open in a namespace that has ingress policies, the severity is warning.',
    ignores:
      'Namespaces without policies if they are kube-system or "default" or if no policy names its namespace, and directions that the policies of a namespace leave alone, unless a database is open; "whichrule reach" counts those. Namespaces where only Helm hooks without ports are unprotected, or only the ingress of jobs without ports. Pods with hostNetwork, namespaces with a selector that another rule reports, and results that templates, patches or policies of other engines can change.',
    fixes:
      'Adds a default deny for the namespace that only allows DNS, or one for ingress alone. Not applied automatically, because it blocks all connections that no policy allows yet. For a namespace without policies, there is no fix in templates and in files that a kustomization uses.',
    bad: example('\n  matchLabels:\n    role: payments'),
    good: example(' {}'),
  },
  messages,
  check(review, { report }) {
    const namespace = namespaceOf(review.policy)
    const leading = review.leadingPolicyIn(namespace)
    if (!leading || isOtherPolicy(review, leading)) return
    if (!review.policy.partial) checkNamespace(namespace, review, report)
    const others = review.withoutPolicies()
    if (others?.reportedIn === namespace) for (const name of others.names()) checkNamespace(name, review, report)
  },
})

function checkNamespace(
  namespace: string,
  review: PolicyContext,
  report: RuleContext<PolicyContext, keyof typeof messages>['report'],
): void {
  const { policy, object, index } = review
  const isOwn = namespace === namespaceOf(policy)
  const coverage = namespaceCoverage({ namespace, object }, review)
  const isIsolated = (one: Direction) => index.isolating(namespace, one).length > 0
  const [exposed] = coverage.Ingress.flatMap(serversIn)
  const isExpected = (one: Direction) => (one === 'Ingress' && (exposed || !isOwn)) || isIsolated(one)
  const gaps = DIRECTIONS.filter(one => coverage[one].some(pod => needsPolicy(pod, one)) && isExpected(one))
  if (gaps.length === 0 || (isOwn && hasOtherCause(review))) return
  const words = gaps.map(
    one => `${SECTIONS[one]} for ${coverage[one].length} of ${coverage.total} workloads (${namesOf(coverage[one])})`,
  )
  const related = gaps.flatMap(one =>
    coverage[one].slice(0, MOST_RELATED).map(({ object, metadata }) => ({
      object,
      at: atKey(metadata.path),
      message: `No policy restricts its ${SECTIONS[one]}.`,
    })),
  )
  const data = { ...exposed, where: isOwn ? 'this namespace' : `namespace "${namespace}"`, gaps: words.join(' or ') }
  report(exposed ? 'server' : 'open', atKey(specPath(policy)), data, {
    ...(exposed && isIsolated('Ingress') && { severity: 'warning' }),
    related,
    fixes: defaultDenyFixes(namespace, gaps, review),
  })
}

/** Helm's hooks and tests only run for a moment, and nothing connects to a job without ports. */
function needsPolicy(pod: Workload, direction: Direction): boolean {
  if (pod.ports.length > 0 || serversIn(pod).length > 0) return true
  return !pod.metadata.annotations.has('helm.sh/hook') && (direction === 'Egress' || !pod.kind.endsWith('Job'))
}

const MOST_RELATED = 10

const namesOf = (all: readonly Workload[]): string =>
  [...all.slice(0, 2).map(({ name }) => name), ...(all.length > 2 ? ['…'] : [])].join(', ')

const serversIn = (pod: Workload) =>
  serversOf(pod).flatMap(one =>
    isPublicSsh(one, wordsOf(pod)) ? [] : [{ kind: pod.kind, name: pod.name, server: one.server }],
  )

/** Other rules report a misspelled selector, and a label that avoids the default deny. A patch can change a selector. */
const hasOtherCause = (review: PolicyContext): boolean =>
  review.lookup
    .policiesIn(namespaceOf(review.policy))
    .slice(0, MOST_COMPARED)
    .some(
      ({ policy, namespace, object }) =>
        !isFinal(object) ||
        optOutsOf(policy).length > 0 ||
        findUnmatchedSelector(policy.podSelector, [namespace], review),
    )
