import { mayBeInGap } from '../../../../cluster/gap.ts'
import { CILIUM_KINDS } from '../../../../cluster/network-policy-kinds.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import type { LabelSelector } from '../../../../objects/selectors.ts'
import type { Change, FixPlan, Json } from '../../../../yaml/change.ts'
import { atKey, atValue, type Place } from '../../../../yaml/path.ts'
import { pickUnusedName } from '../../../contract/candidate-edit.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { joinShortList } from '../../../shared/quoting.ts'
import { isDnsPort } from '../../analysis/dns.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import { NAMESPACE_KEY } from '../../model/cilium/labels.ts'
import type { NetworkPolicyRule, PolicyPort } from '../../model/model.ts'
import { hasNamesAsPeers, listMissingDnsRules, type RuleOfPolicy } from './unlearned-names.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    names:
      'toFQDNs allows nothing here: Cilium learns the addresses of names through a dns rule, and these pods have none. Add one for port 53.',
    port: 'toFQDNs in {policies} allows nothing: this rule allows DNS without rules.dns, so Cilium learns no addresses. Add a dns rule.',
  },
  check(context, { report }) {
    if (!isFinalObject(context.object)) return
    const missingHere = listMissingDnsRules(context).filter(({ indexed }) => !isOtherPolicy(context, indexed))
    for (const [rule, sameCause] of Map.groupBy(missingHere, missing => missing.rule)) {
      const [first] = sameCause
      if (!first) continue
      const fixes = [first.indexed.policy.extension ? addDnsRuleFix(first) : addCiliumPolicyFix(context)]
      if (rule === first.names.rule) {
        report('names', atNames(rule), {}, { fixes })
        continue
      }
      const policyNames = new Set(sameCause.map(({ names }) => names.indexed.policy.metadata.name))
      const policies = joinShortList([...policyNames].sort(), 'and')
      const related = sameCause.map(({ names }) => ({
        object: names.indexed.object,
        at: atNames(names.rule),
        message: `toFQDNs of ${names.indexed.title}`,
      }))
      // If the port rule only serves its own policy, a shared dns rule may still exist in a source that was not read.
      const isDoubtful =
        sameCause.every(({ names }) => names.indexed === first.indexed) &&
        mayBeInGap(context.cluster, CILIUM_KINDS.kinds)
      const extra = { related, fixes, ...(isDoubtful && { severity: 'information' as const }) }
      report('port', atValue(rule.ports.find(isForDns)?.path ?? rule.path), { policies }, extra)
    }
  },
})

const atNames = ({ path }: NetworkPolicyRule): Place => atKey([...path, 'toFQDNs'])

const isForDns = (port: PolicyPort): boolean => isDnsPort(port, 'UDP') || isDnsPort(port, 'TCP')

/** The first dns rule of a pod blocks every lookup that it does not match, so it has to match all. */
const ALL_LOOKUPS = { dns: [{ matchPattern: '*' }] }

const DNS_POD_LABELS = { [`k8s:${NAMESPACE_KEY}`]: 'kube-system', 'k8s-app': 'kube-dns' }

/** Allows the cluster DNS through Cilium's proxy. */
const LOOKUP_RULE = {
  toEndpoints: [{ matchLabels: DNS_POD_LABELS }],
  toPorts: [{ ports: [{ port: '53', protocol: 'ANY' }], rules: ALL_LOOKUPS }],
}

/** Adds a dns rule to the ports of a rule if they are only for DNS, and otherwise adds a rule before it. */
function addDnsRuleFix({ rule }: RuleOfPolicy): FixPlan {
  const portGroups = Map.groupBy(rule.ports, ({ path }) => path.at(-3))
  const canGetProxy = !rule.filters?.length && !hasNamesAsPeers(rule)
  const [dnsPort] = portGroups.values().find(areOnlyForDns) ?? []
  const change: Change =
    dnsPort && canGetProxy
      ? { op: 'insert', path: dnsPort.path.slice(0, -2), key: 'rules', value: ALL_LOOKUPS }
      : { op: 'append', path: rule.path.slice(0, -1), index: rule.index, value: LOOKUP_RULE }
  return { title: 'Add a dns rule for all names (toFQDNs then allows connections)', changes: [change] }
}

/** Cilium rejects a dns rule for a range of ports. */
const areOnlyForDns = (ports: readonly PolicyPort[]): boolean =>
  ports.some(port => isDnsPort(port, 'UDP')) && ports.every(port => isForDns(port) && port.endPort === undefined)

/** Adds a CiliumNetworkPolicy for the pods of a NetworkPolicy, which cannot have a dns rule. */
function addCiliumPolicyFix({ policy, index }: PolicyContext): FixPlan {
  const { name: policyName, namespace } = policy.metadata
  const isTaken = (name: string) => index.adminAndCiliumPolicies.some(indexed => indexed.policy.metadata.name === name)
  return {
    title: 'Add a CiliumNetworkPolicy with a dns rule (toFQDNs then allows connections)',
    changes: [],
    beside: [
      {
        apiVersion: 'cilium.io/v2',
        kind: 'CiliumNetworkPolicy',
        metadata: { name: pickUnusedName([policyName, 'lookups'], isTaken), ...(namespace !== '' && { namespace }) },
        spec: { endpointSelector: copySelector(policy.podSelector), egress: [LOOKUP_RULE] },
      },
    ],
  }
}

const copySelector = ({ matchLabels, matchExpressions }: LabelSelector): Json => ({
  ...(matchLabels.size > 0 && { matchLabels: Object.fromEntries(matchLabels) }),
  ...(matchExpressions.length > 0 && {
    matchExpressions: matchExpressions.map(({ key, operator, values }) => ({
      key,
      operator,
      ...(values.length > 0 && { values: [...values] }),
    })),
  }),
})
