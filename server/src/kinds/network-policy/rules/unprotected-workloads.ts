import { groupBy } from '../../../objects/group-by.ts'
import type { Workload } from '../../../workloads/workload.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule, type RuleContext } from '../../rule.ts'
import { wordsOf } from '../admits-caller.ts'
import { namespaceCoverage, needsPolicy, optOutsOf } from '../coverage.ts'
import { defaultDenyFixes } from '../default-deny.ts'
import { isolates, namespaceOf } from '../defaults.ts'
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
  open: 'In {where}, no policy restricts {gaps}. {remedy}',
  others:
    'Workloads accept connections from everywhere in {count} namespaces without policies ({names}). Add a default deny to each.',
  server: '{kind} "{name}" opens {server} to every pod: in {where}, no policy restricts {gaps}. {remedy}',
}

export default defineRule<PolicyContext>()({
  id: 'netpol/unprotected-workloads',
  severity: 'information',
  docs: {
    finds: 'Workloads that no policy protects, in files that use policies.',
    why: 'A pod that no policy selects accepts connections from everywhere and can connect to everything. A default deny also protects workloads that are added later. If a database, a queue or an admin port is open in a namespace that has ingress policies, the severity is warning. Each namespace is reported once: at one of its policies, or else at a policy of the first namespace that has any. There, namespaces without an open database share one problem.',
    ignores:
      'Namespaces without policies if they are kube-system or "default" or if no policy names its namespace (other than "system" of Kubebuilder), and directions that the policies of a namespace leave alone, unless a database is open; "whichrule reach" counts those. Helm hooks without ports, the ingress of jobs without ports, and workloads in a separate folder of examples or tests that no kustomization uses. Pods with hostNetwork, namespaces with a selector that another rule reports, and results that templates, patches or policies of other engines can change.',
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
    if (others?.reportedIn === namespace) checkOthers(others.names(), review, report)
  },
})

type Report = RuleContext<PolicyContext, keyof typeof messages>['report']

/** All namespaces without policies are reported at the same place, so only an open server is worth a problem of its own. */
function checkOthers(names: readonly string[], review: PolicyContext, report: Report): void {
  const plain = names.flatMap(name => {
    const open = namespaceCoverage({ namespace: name, object: review.object }, review).Ingress
    const pod = open.find(one => needsPolicy(one, 'Ingress'))
    if (open.flatMap(serversIn).length === 0) return pod ? [{ name, pod }] : []
    checkNamespace(name, review, report)
    return []
  })
  const first = plain.slice(0, MOST_RELATED)
  if (plain.length < 2) for (const { name } of plain) checkNamespace(name, review, report)
  else
    report(
      'others',
      atKey(specPath(review.policy)),
      { count: plain.length, names: namesOf(plain) },
      {
        related: first.map(({ name, pod }) => placeOf(pod, `Namespace "${name}" has no policy.`)),
        fixes: first.flatMap(({ name }) => defaultDenyFixes(name, DIRECTIONS, review)),
      },
    )
}

const placeOf = ({ object, metadata }: Workload, message: string) => ({ object, at: atKey(metadata.path), message })

function checkNamespace(namespace: string, review: PolicyContext, report: Report): void {
  const { policy, object, index } = review
  const isOwn = namespace === namespaceOf(policy)
  const coverage = namespaceCoverage({ namespace, object }, review)
  const isIsolated = (one: Direction) => index.isolating(namespace, one).length > 0
  const [exposed] = coverage.Ingress.flatMap(serversIn)
  const isExpected = (one: Direction) => (one === 'Ingress' && (exposed || !isOwn)) || isIsolated(one)
  const gaps = DIRECTIONS.filter(one => coverage[one].some(pod => needsPolicy(pod, one)) && isExpected(one))
  if (gaps.length === 0 || (isOwn && hasOtherCause(review))) return
  const byWorkloads = groupBy(
    gaps,
    one => `${coverage[one].length} of ${coverage.total} workloads (${namesOf(coverage[one])})`,
  )
  const words = Array.from(
    byWorkloads,
    ([which, same]) => `${same.map(one => SECTIONS[one]).join(' or ')} for ${which}`,
  )
  const related = gaps.flatMap(one =>
    coverage[one].slice(0, MOST_RELATED).map(pod => placeOf(pod, `No policy restricts its ${SECTIONS[one]}.`)),
  )
  const isUnmatched = isOwn && gaps.some(one => isolates(policy, one) && coverage[one].length === coverage.total)
  const remedy = isUnmatched ? 'Check this podSelector, or add a default deny.' : 'Add a default deny.'
  const data = {
    ...exposed,
    remedy,
    where: isOwn ? 'this namespace' : `namespace "${namespace}"`,
    gaps: words.join(' or '),
  }
  report(exposed ? 'server' : 'open', atKey(specPath(policy)), data, {
    ...(exposed && isIsolated('Ingress') && { severity: 'warning' }),
    related,
    fixes: defaultDenyFixes(namespace, gaps, review),
  })
}

const MOST_RELATED = 10

const namesOf = (all: readonly { name: string }[]): string =>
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
