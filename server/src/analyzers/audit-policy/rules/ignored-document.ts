import { atKey } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { AuditPolicy } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/ignored-document',
  severity: 'warning',
  docs: {
    finds: 'An audit policy that is not the first document in its file.',
    why: 'kube-apiserver reads only the first YAML document of the file that --audit-policy-file names and silently ignores the rest.',
    exceptions: [
      "The policy is embedded in another object, such as a ConfigMap, and that object is not the first document. The embedded policy becomes a file of its own, so the object's position does not matter.",
    ],
    bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
---
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: ["system:kube-proxy"]
  - level: Metadata
`,
    good: auditPolicyExample(
      `level: None
users: ["system:kube-proxy"]`,
      'level: Metadata',
    ),
  },
  messages: {
    ignored:
      'kube-apiserver ignores this policy: it reads only the first document of the file. Move the rules to the first document or to a separate file.',
  },
  check(policy, { report }) {
    if (policy.document === 0) return
    const [at = 'rules'] = policy.kindGiven ? ['kind'] : []
    report('ignored', atKey([...policy.path, at]))
  },
})
