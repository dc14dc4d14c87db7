import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { addAuditLogFixes, addAuditPolicyFixes } from '../analysis/setup.ts'
import { isServerFlagSet, type ServerContext } from '../model/review.ts'
import { apiServerExample, LOG_FLAG, POLICY_FLAG } from './examples.ts'

const BACKENDS = ['audit-log-path', 'audit-webhook-config-file'] as const

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/nothing-logged',
  severity: 'warning',
  docs: {
    finds: 'An audit setup that logs nothing, because it lacks either a policy or a backend.',
    why: 'Auditing needs both a policy (--audit-policy-file) and a backend (--audit-log-path or --audit-webhook-config-file). If either is missing, kube-apiserver starts normally, but writes no audit events.',
    fixes: 'The quick fix adds the missing flags and the volume mounts that they need.',
    bad: apiServerExample({ flags: [POLICY_FLAG] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: {
    backend: 'Nothing is logged: there is a policy, but neither --audit-log-path nor --audit-webhook-config-file.',
    policy: 'Nothing is logged: without --audit-policy-file there is no policy.',
  },
  check(context, { version, report }) {
    const { server, flags } = context
    if (server.incomplete || flags.bad.length > 0) return
    const backend = BACKENDS.find(name => isServerFlagSet(context, name))
    const policy = flags.given.get('audit-policy-file')
    if (backend === undefined && policy && policy.text !== '')
      report('backend', atEntry(policy.path), {}, { fixes: addAuditLogFixes(context, version) })
    const log = backend === undefined ? undefined : flags.given.get(backend)
    if (log && !isServerFlagSet(context, 'audit-policy-file'))
      report('policy', atEntry(log.path), {}, { fixes: addAuditPolicyFixes(context) })
  },
})
