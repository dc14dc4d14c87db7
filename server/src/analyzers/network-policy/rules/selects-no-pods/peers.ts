import { NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { formatLabelEntry } from '../../analysis/diagnosis/label-typo.ts'
import { diagnosePeer } from '../../analysis/diagnosis/peer.ts'
import { correctTypoFix, selectWorkloadFixes } from '../../analysis/diagnosis/selector-fixes.ts'
import { findFirstOrPair, findOrPairEvidence } from '../../analysis/or-pair.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer } from '../../model/model.ts'
import { allPolicyRules } from '../../model/parts.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    'pod-typo': 'This peer matches no pod in {source}. Did you mean "{suggestion}"?',
    'namespace-typo': 'This selects no namespace in {source}. Did you mean "{suggestion}"?',
    'dns-typo': 'This peer does not match the cluster DNS. Did you mean "{suggestion}"?',
    'cron-job':
      'This peer matches no pod: the Jobs of CronJob "{name}" are named "{name}-NUMBER". Select a label of its pod template instead of {key}.',
    elsewhere:
      "The labels match pods in {there}, but this peer selects only pods in {here}, the policy's namespace. Add a namespaceSelector if these are meant.",
  },
  check(context, { report }) {
    for (const { peer, mistake } of allPolicyRules(context.policy).flatMap(rule => listPeerMistakes(rule, context))) {
      if (mistake.type === 'elsewhere') {
        const data = { there: quoteIfNeeded(mistake.namespace), here: quoteIfNeeded(namespaceOfPolicy(context.policy)) }
        const fixes = [selectNamespaceFix(peer, mistake.namespace)]
        report('elsewhere', atKey([...peer.path, 'podSelector']), data, { severity: 'information', fixes })
      } else if (mistake.type === 'cron-job') {
        const { workload, key } = mistake
        const fixes = peer.podSelector ? selectWorkloadFixes(peer.podSelector, workload) : []
        const place = atKey([...peer.path, 'podSelector', 'matchLabels', key])
        report('cron-job', place, { name: workload.name, key }, { fixes })
      } else if (mistake.type !== 'owner') {
        const { type, typo } = mistake
        const isDoubtful = type === 'pod-typo' && !mistake.isCertain
        const extra = { fixes: [correctTypoFix(typo)], ...(isDoubtful && { severity: 'information' as const }) }
        report(type, atKey(typo.at), { suggestion: formatLabelEntry(typo.meant) }, extra)
      }
    }
  },
})

/** Without the peer that netpol/peers-or-not-and reports. */
function listPeerMistakes(rule: NetworkPolicyRule, context: PolicyContext) {
  const pair = findFirstOrPair(rule)
  const reportedPeer = pair && findOrPairEvidence(pair, context) !== undefined ? pair.pods : undefined
  return rule.peers.flatMap(peer => {
    const mistake = peer === reportedPeer ? undefined : diagnosePeer(peer, rule, context)
    return mistake ? { peer, mistake } : []
  })
}

/** Not preferred: the other namespace can be another stage, and the fix would then open production to it. */
function selectNamespaceFix({ path }: Peer, namespace: string): FixPlan {
  const value = { matchLabels: { [NAMESPACE_NAME_LABEL]: namespace } }
  return {
    title: `Select these pods in ${quoteIfNeeded(namespace)}`,
    changes: [{ op: 'insert', path, key: 'namespaceSelector', value, before: '' }],
  }
}
