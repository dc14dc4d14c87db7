import type { KubernetesObject } from '../../objects/object.ts'
import { deref, fieldOf } from '../../yaml/fields.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { defineAnalyzer } from '../analyzer.ts'
import type { CheckContext } from '../context.ts'
import type { Finding } from '../finding.ts'
import { schemaOf } from '../schemas.ts'
import { labelsWithoutValue } from '../validation/label-without-value.ts'
import { connectionObstacle } from './allow/obstacle.ts'
import { analyze } from './analyze.ts'
import { connectionChanges } from './diff/connection-changes.ts'
import { editing } from './editor/editing.ts'
import { partitionKey } from './evaluate/policies.ts'
import { connectionExplainer } from './explain/explain.ts'
import type { NetworkPolicy } from './model.ts'
import { withOtherApis } from './other-apis.ts'
import { allRules } from './parts.ts'
import { clusterContextOf, type PolicyContext, policyContextOf } from './policy-context.ts'
import { evaluatorFor, policyOf } from './policy-of.ts'
import { reachIn } from './reach/reach.ts'
import { selectorReferences } from './references.ts'
import { networkRisks } from './risks.ts'
import { rules } from './rules/index.ts'
import { withoutPolicies } from './rules/unprotected-workloads.ts'
import { applyPolicyDefaults } from './stored.ts'

/** NetworkPolicies: which traffic pods accept and send. */
const analyzer = defineAnalyzer<PolicyContext>({
  id: 'network-policy',
  title: 'Network',
  group: 'networking.k8s.io',
  kinds: ['NetworkPolicy'],
  detection: {
    words: ['podSelector', 'policyTypes'],
    looksLike,
  },
  rules,
  read(object, context) {
    const { model, findings } = analyze(object, context)
    return { model: policyContextOf(object, model, context), findings: [...findings, ...nullLabels(object, model)] }
  },
  risks: (before, after) => networkRisks(before.policy, after.policy),
  editing,
  questions: {
    explain: (objects, context) => connectionExplainer(objects, object => policyOf(object, context), context),
    reach: (objects, context, scope) => reachIn(context.cluster, evaluatorFor(objects, context), scope),
    obstacle: connectionObstacle,
    diff: connectionChanges,
  },
  relations: {
    checkWorkload: (workload, deployed, version) =>
      withoutPolicies.run({ workload, ...deployed.memo(clusterContextOf) }, version),
    references: selectorReferences,
    partitionKey,
  },
})

export default withOtherApis(analyzer, storePolicy)

function storePolicy(object: KubernetesObject, context: CheckContext): Record<string, unknown> | undefined {
  const { model, findings } = analyze(object, context)
  const schema = schemaOf('network-policy', context.version)
  const isRejected = model.incomplete || findings.some(({ apiServer }) => apiServer?.fatal)
  return schema && !isRejected ? applyPolicyDefaults(object, model, schema) : undefined
}

const nullLabels = (object: KubernetesObject, policy: NetworkPolicy): Finding[] => [
  ...labelsWithoutValue(object, policy.podSelector, 'pods'),
  ...allRules(policy)
    .flatMap(({ peers }) => peers)
    .flatMap(({ podSelector, namespaceSelector }) => [
      ...(podSelector ? labelsWithoutValue(object, podSelector, 'pods') : []),
      ...(namespaceSelector ? labelsWithoutValue(object, namespaceSelector, 'namespaces') : []),
    ]),
]

/** No other built-in kind has `spec.podSelector` or `spec.policyTypes`. */
function looksLike(root: MappingNode): boolean {
  const spec = deref(fieldOf(root, 'spec')?.value)
  if (spec?.type !== 'mapping') return false
  return fieldOf(spec, 'podSelector') !== undefined || fieldOf(spec, 'policyTypes') !== undefined
}
