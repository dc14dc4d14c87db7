import type { ApiRequest } from '../../../../api/request.ts'
import { formatRequest } from '../../../../request/line/format-request.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atKey, type Path } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { findBlindSpots } from '../../analysis/coverage/recorded.ts'
import { compileAuditPolicy } from '../../evaluate/evaluate.ts'
import type { AuditPolicy } from '../../model/model.ts'

const ALICE = { user: 'alice', groups: ['system:authenticated'] }

/** A variety of requests, most important first. The message shows the first that no rule matches. */
const SAMPLES: readonly ApiRequest[] = [
  { ...ALICE, verb: 'delete', resource: 'secrets', namespace: 'shop', name: 'db' },
  { ...ALICE, verb: 'create', resource: 'pods', subresource: 'exec', namespace: 'shop', name: 'web-0' },
  { ...ALICE, verb: 'create', apiGroup: 'rbac.authorization.k8s.io', resource: 'clusterrolebindings' },
  { ...ALICE, verb: 'patch', apiGroup: 'apps', resource: 'deployments', namespace: 'shop', name: 'web' },
  { ...ALICE, verb: 'update', apiGroup: 'example.com', resource: 'widgets', namespace: 'shop', name: 'gear' },
  { ...ALICE, verb: 'get', resource: 'nodes', name: 'node-1' },
  { ...ALICE, verb: 'list', resource: 'pods', namespace: 'shop' },
  { ...ALICE, verb: 'get', path: '/version' },
  { ...ALICE, verb: 'post', path: '/login' },
  { user: 'system:anonymous', groups: ['system:unauthenticated'], verb: 'get', path: '/metrics' },
  { user: null, verb: 'list', resource: 'secrets' },
]

export const noCatchAllCheck = defineCheck<AuditPolicy>()({
  messages: {
    unmatched:
      'Some requests are not logged because no rule matches them, for example "{request}". Add a last rule without conditions.',
  },
  check(policy, { report, version }) {
    if (policy.incomplete || policy.rules.length === 0) return
    const evaluate = compileAuditPolicy(policy, version)
    const unmatched = SAMPLES.find(request => evaluate(request).ruleIndex < 0)
    // If important requests are unmatched, `operationsNotLoggedCheck` already reports them.
    if (!unmatched || findBlindSpots(policy, version).has(-1)) return
    const rules = [...policy.path, 'rules']
    report(
      'unmatched',
      atKey(rules),
      { request: formatRequest(unmatched) },
      {
        preset: 'security',
        fixes: [
          appendRuleFix(rules, 'Metadata', 'logs everything else at level Metadata'),
          appendRuleFix(rules, 'None', 'skips everything else'),
        ],
      },
    )
  },
})

const appendRuleFix = (rules: Path, level: string, what: string): FixPlan => ({
  title: `Append a rule that ${what}`,
  changes: [{ op: 'append', path: rules, value: { level } }],
})
