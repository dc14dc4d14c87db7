import type { Workload } from '../../../workloads/workload.ts'
import type { FixPlan, Json } from '../../../yaml/change.ts'
import { atKey } from '../../../yaml/path.ts'
import { joinDocuments } from '../../access-lists/examples.ts'
import { defineRule } from '../../rule.ts'
import { wordsOf } from '../admits-caller.ts'
import { namespaceCoverage, optOutsOf } from '../coverage.ts'
import { namespaceOf } from '../defaults.ts'
import { DNS_RULE } from '../dns.ts'
import { networkPolicyExample, WEB_DEPLOYMENT } from '../example.ts'
import { MOST_COMPARED } from '../lookup.ts'
import { DIRECTIONS, SECTIONS, specPath } from '../parts.ts'
import { isFinal } from '../pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { isPublicSsh, serversOf } from '../sensitive-ports.ts'
import { findUnmatchedSelector } from '../unmatched-selector.ts'

const example = (selector: string): string =>
  joinDocuments(networkPolicyExample(`podSelector:${selector}\npolicyTypes: [Ingress]`, 'deny'), WEB_DEPLOYMENT)

export default defineRule<PolicyContext>()({
  id: 'netpol/unprotected-workloads',
  severity: 'information',
  docs: {
    finds:
      'Workloads that no policy protects, in a namespace that has policies. Each namespace is reported once, at one of its policies.',
    why: 'A pod that no policy selects accepts connections from everywhere and can connect to everything. A default deny also protects workloads that are added later. If a database, a queue or an admin port is open, the severity is warning.',
    ignores:
      'Namespaces without policies, and directions that no policy of the namespace isolates; `whichrule reach` counts those. Pods with hostNetwork, namespaces with a selector that another rule reports, and results that templates, patches or policies of other engines can change.',
    fixes:
      'Adds a default deny for the namespace that only allows DNS, or one for ingress alone. Not applied automatically, because it blocks all connections that no policy allows yet.',
    bad: example('\n  matchLabels:\n    role: payments'),
    good: example(' {}'),
  },
  messages: {
    open: 'In this namespace, no policy restricts {gaps}. Add a default deny.',
    server:
      '{kind} "{name}" opens {server} to every pod: in this namespace, no policy restricts {gaps}. Add a default deny.',
  },
  check(review, { report }) {
    const { policy, index } = review
    const namespace = namespaceOf(policy)
    const leading = review.leadingPolicyIn(namespace)
    if (!leading || isOtherPolicy(review, leading) || policy.partial) return
    const coverage = namespaceCoverage(leading, review)
    const gaps = DIRECTIONS.filter(one => coverage[one].length > 0 && index.isolating(namespace, one).length > 0)
    if (gaps.length === 0 || hasOtherCause(review)) return
    const [exposed] = gaps.includes('Ingress') ? coverage.Ingress.flatMap(serversIn) : []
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
    const fixes = [
      defaultDeny('Add a default deny that allows DNS', { policyTypes: [...DIRECTIONS], egress: [DNS_RULE] }, review),
      ...(gaps.includes('Egress')
        ? []
        : [defaultDeny('Add a default deny for ingress', { policyTypes: ['Ingress'] }, review)]),
    ]
    const data = { ...exposed, gaps: words.join(' or ') }
    report(exposed ? 'server' : 'open', atKey(specPath(policy)), data, {
      ...(exposed && { severity: 'warning' }),
      related,
      fixes,
    })
  },
})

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

/** It needs a new name, because it would replace a policy with the same one. */
function defaultDeny(title: string, spec: Record<string, Json>, { policy, lookup }: PolicyContext): FixPlan {
  const taken = new Set(lookup.policiesIn(namespaceOf(policy)).map(one => one.policy.metadata.name))
  let name = 'default-deny'
  for (let i = 2; taken.has(name); i++) name = `default-deny-${i}`
  const { namespace } = policy.metadata
  const metadata = { name, ...(namespace !== '' && { namespace }) }
  const beside = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata,
    spec: { podSelector: {}, ...spec },
  }
  return { title: `${title} (blocks what no policy allows)`, changes: [], beside }
}
