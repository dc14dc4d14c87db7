import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { describe, it } from 'vitest'
import type {
  Connection,
  ConnectionOutcome,
  End,
  Reach,
  ReachSide,
  ReachVerdict,
  ReachWorkload,
  SourceText,
} from '../../../../server/src/index.ts'
import { openWorkspace, reach } from '../../../../server/src/index.ts'
import { denyAll, workload } from '../../../support/allow-manifests.ts'
import { runsOf, sampleOf } from '../../../support/amount.ts'
import { effective } from '../../diff/random-requests.ts'
import { allows, policiesOn, rulesOn, tellingAddresses, tellingPorts, verdictOn, withUnusedLabel } from './lookup.ts'
import { POD_IPS, policies, workloads } from './random-manifests.ts'
import { NAMED_ENDS, OTHER_KINDS, OTHER_PORTS } from './random-other-kinds.ts'
import { reachabilitySets, scenarioSets } from './sets.ts'

const PROTOCOLS = ['TCP', 'UDP', 'SCTP'] as const

/** `explain` applies such a policy to the namespace of the request. If its folder shows none, `reach` only has a note about it. */
const isDecidedByPolicyWithoutNamespace = ({ policies }: Reach, { byPolicies }: ConnectionOutcome): boolean =>
  policies.some(
    ({ kind, title }) =>
      !kind && !title.includes('/') && byPolicies.some(({ policy }) => policy.split('/').at(-1) === title),
  )

const saysItIsIncomplete = ({ notes }: Reach): boolean =>
  notes.some(note => note.includes('may apply to more pods than this list shows'))

/** The matrix lists an address as that of a host. `explain` gives that verdict with a condition if the address may be a pod's. */
function readVerdictForHost(verdict: string): boolean | undefined {
  const word = /It is (allowed|denied) if no pod has [\d.]+(?:$|\.?\s)/.exec(verdict)?.[1]
  return word === undefined ? undefined : word === 'allowed'
}

/** Asserts that `explain` agrees with the reachability matrix on every connection that the matrix distinguishes. */
function assertAgrees(texts: SourceText[]): void {
  const found = reach(texts)
  const explain = openWorkspace(texts).explain
  const ports = PROTOCOLS.flatMap(protocol => tellingPorts(found).map(port => ({ protocol, port })))
  for (const ends of pairsOf(found, texts)) {
    const verdict = verdictOn(found, ends)
    assert(verdict, JSON.stringify(ends))
    const results = ports.flatMap(port => {
      const asked = { ...ends, ...port }
      const [answer] = explain(asked)
      assert(answer?.kind === 'network-policy')
      if (isDecidedByPolicyWithoutNamespace(found, answer.outcome) && saysItIsIncomplete(found)) return []
      const { byPolicies, dependsOn } = answer.outcome
      // An error in a policy makes a whole list uncertain, and not its cells.
      const hasSameDoubt = answer.likely === 'Allowed' && dependsOn.every(reason => found.dependsOn.includes(reason))
      const allowed = hasSameDoubt || (readVerdictForHost(answer.verdict) ?? answer.outcome.allowed)
      const about = JSON.stringify(asked)
      // A cell is uncertain as a whole. A port that is denied in any case must not be among its ports.
      const cell = allowed === false && hasUncertainSide(verdict) ? { ...verdict, allowed: 'some' as const } : verdict
      assert.equal(allows(cell, asked), allowed, about)
      const rules = byPolicies.flatMap(({ direction, policy, effect, rule }) =>
        effect === 'allow' ? [`${direction} ${policy} ${rule}`] : [],
      )
      if (allowed === true) assert.deepEqual(rulesOn(found, verdict, asked), rules.sort(), about)
      const denying = byPolicies.filter(({ effect }) => effect === 'isolate')
      const told = policiesOn(found, verdict)
      for (const { direction, policy } of denying) assert(told.includes(`${direction} ${policy}`), about)
      return allowed
    })
    if (verdict.allowed === 'depends' && results.length > 0) assert(results.includes('depends'), JSON.stringify(ends))
  }
}

const hasUncertainSide = ({ egress, ingress }: ReachVerdict): boolean => [egress, ingress].some(isUncertain)

/** Here a verdict can depend for some ports only. Any address can be that of a name or a node, which reach lists apart. */
function assertFollows(texts: SourceText[]): void {
  const found = reach(texts)
  const explain = openWorkspace(texts).explain
  const outcomeOf = (asked: Connection) => {
    const [answer] = explain(asked)
    assert(answer?.kind === 'network-policy')
    return { ...answer.outcome, allowed: readVerdictForHost(answer.verdict) ?? answer.outcome.allowed }
  }
  // A policy for a service account only may apply to pods that no file shows.
  const selectsAccount = texts.some(({ text }) => text.includes('io.cilium.k8s.policy.serviceaccount'))
  const pods = found.ends.flatMap(one =>
    one.type === 'workload' && !one.hostNetwork && !(one.podLabels && selectsAccount) ? JSON.stringify(endOf(one)) : [],
  )
  const withNames = found.ends.flatMap(one =>
    one.type === 'workload' && one.outside.to.some(({ title }) => /^nodes$|example.com$/.test(title))
      ? JSON.stringify(endOf(one))
      : [],
  )
  const named = found.ends.flatMap(one =>
    (['from', 'to'] as const).flatMap(direction =>
      (one.type === 'workload' ? one.outside[direction] : []).flatMap(({ title, verdict }) => {
        const [own, other] = [endOf(one as ReachWorkload), NAMED_ENDS.get(title)]
        if (!other) return []
        return {
          ends: direction === 'to' ? { from: own, to: other } : { from: other, to: own },
          verdict: found.verdicts[verdict],
        }
      }),
    ),
  )
  for (const { ends, verdict } of [
    ...pairsOf(found, texts).map(ends => ({ ends, verdict: verdictOn(found, ends) })),
    ...named,
  ]) {
    assert(verdict)
    // For other ends and for NetworkPolicies, explain also names rules that only may match, if the answer is the same without them.
    const isBetweenPods = [ends.from, ends.to].every(end => pods.includes(JSON.stringify(end)))
    const mayBeNamed = ends.to.type === 'address' && withNames.includes(JSON.stringify(ends.from))
    const results = OTHER_PORTS.map(({ protocol, port }) => {
      const asked = { ...ends, protocol, port }
      const { allowed, byPolicies } = outcomeOf(asked)
      const about = JSON.stringify(asked)
      if (verdict.allowed === 'depends' || (allowed === 'depends' && mayBeNamed)) return allowed
      assert.equal(allows(verdict, asked), allowed, about)
      const withEffect = (wanted: string) =>
        byPolicies.filter(({ effect, policy }) => effect === wanted && /^C\w+Policy /.test(policy))
      const [rules, told] = [rulesOn(found, verdict, asked), policiesOn(found, verdict)]
      for (const { direction, policy, rule } of allowed && isBetweenPods ? withEffect('allow') : [])
        assert(rules.includes(`${direction} ${policy} ${rule}`), about)
      for (const { direction, policy } of !allowed && isBetweenPods ? withEffect('deny') : [])
        assert(told.includes(`${direction} ${policy}`) || isUncertain(verdict[direction]), about)
      return allowed
    })
    const dependsAt = (port: number) =>
      PROTOCOLS.some(protocol => outcomeOf({ ...ends, protocol, port }).allowed === 'depends')
    if (verdict.allowed === 'depends' && !results.includes('depends'))
      assert([80, 81, 90, 91, 5432, 6000, 8080, 65535].some(dependsAt), JSON.stringify(ends))
  }
}

const isUncertain = ({ allowed, dependsOn }: ReachSide): boolean => allowed === 'depends' || dependsOn !== undefined

/** An end whose namespace the files do not specify has the namespace "", which no request can name. */
function pairsOf({ ends }: Reach, texts: readonly SourceText[]): Pick<Connection, 'from' | 'to'>[] {
  // A request reads the address of a pod as that pod, which has its own cell.
  const stated = texts.flatMap(({ text }) => text.match(/(?<=\bpodIP: *["']?)[\d.]+/g) ?? [])
  const outsideOf = (groups: ReachWorkload['outside']['to']) =>
    tellingAddresses(groups).filter(ip => ![...POD_IPS, ...stated].includes(ip))
  const workloads = ends.filter(end => end.type === 'workload').filter(({ namespace }) => namespace !== '')
  return workloads.flatMap(one => [
    ...workloads.map(other => ({ from: endOf(one), to: endOf(other) })),
    ...outsideOf(one.outside.to).map(ip => ({ from: endOf(one), to: { type: 'address' as const, ip } })),
    ...outsideOf(one.outside.from).map(ip => ({ from: { type: 'address' as const, ip }, to: endOf(one) })),
  ])
}

function endOf({ kind, namespace, name, podLabels }: ReachWorkload): End {
  if (podLabels) return { type: 'selector', namespace, podLabels: withUnusedLabel(podLabels) }
  return kind === 'Pod'
    ? { type: 'pod', namespace, podName: name }
    : { type: 'workload', namespace, workload: { kind, name } }
}

describe('every cell of the matrix says what explain says', () => {
  for (const set of [...sampleOf(scenarioSets(), 10), ...sampleOf(reachabilitySets(), 10)])
    it(set.id, () => assertAgrees(set.texts))

  it('if a policy has no namespace, and the workloads next to it have one', () => {
    const texts = [{ uri: 'a.yaml', text: workload('market/web') + workload('market/ledger') + denyAll('closed') }]
    const endNamed = (name: string): End => ({
      type: 'workload',
      namespace: 'market',
      workload: { kind: 'Deployment', name },
    })
    const asked = { from: endNamed('web'), to: endNamed('ledger'), protocol: 'TCP', port: 8080 } as const
    const verdict = verdictOn(reach(texts), asked)
    assert.equal(openWorkspace(texts).explain(asked)[0]?.word, 'Denied')
    assert.equal(verdict && allows(verdict, asked), false)
  })

  it('whatever the policies are', () =>
    fc.assert(
      fc.property(workloads, policies, (pods, rules) => {
        assertAgrees([
          { uri: 'a.yaml', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...pods, ...rules] }) },
        ])
      }),
      { numRuns: runsOf(30) },
    ))

  it('if the policies are the only objects', async () => {
    await fc.assert(
      fc.property(policies, items => {
        const texts = [{ uri: 'a.yaml', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }]
        assertAgrees(texts)
        // Only an input with a selector counts, because the matrix has no cell otherwise.
        fc.pre(reach(texts).inScope > 0)
      }),
      { numRuns: runsOf(30) },
    )
  })

  it('if Cilium selects by the service account, which is unknown for pods that only a selector describes', () => {
    const text = `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db, namespace: shop}
spec: {podSelector: {matchLabels: {app: db}}}
---
apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata: {name: no-egress, namespace: shop}
spec:
  endpointSelector: {matchLabels: {io.cilium.k8s.policy.serviceaccount: default}}
  egressDeny: [{toEntities: [all]}]
`
    assertFollows([{ uri: 'a.yaml', text }])
  })

  it.each(Object.entries(OTHER_KINDS))('with policies of %s', (_, others) =>
    fc.assert(
      fc.property(workloads, policies, others, (pods, rules, more) => {
        const items = [...pods, ...JSON.parse(JSON.stringify(rules.slice(2)), effective), ...more]
        assertFollows([{ uri: 'a.yaml', text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }])
      }),
      { numRuns: runsOf(15) },
    ),
  )
})
