import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../policy-context.ts'
import { listUnknownParts } from './known-fields.ts'

const example = (key: string): string => `apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  name: web
  namespace: shop
spec:
  endpointSelector: {}
  ingress:
    - fromEntities: [cluster]
      ${key}:
        - ports:
            - port: "8080"
`

export default defineRule<PolicyContext>()({
  id: 'netpol/misspelled-cilium-field',
  severity: 'warning',
  docs: {
    finds: 'A field of a Cilium policy that is one or two letters from a real one, such as toPort.',
    why: 'kubectl rejects a policy with an unknown field. Without strict validation, kube-apiserver drops the field, so a rule with toPort allows all ports.',
    ignores:
      'Other unknown fields, because a newer version of Cilium may have them. The content of layer 7 rules for HTTP and Kafka.',
    fixes: 'Renames the field if its content fits. Not applied automatically, because it can allow new connections.',
    bad: example('toPort'),
    good: example('toPorts'),
  },
  messages: {
    typo: 'Cilium has no field "{key}" here, so it is dropped or the policy is rejected. Did you mean "{meant}"?',
  },
  check({ object }, { report }) {
    for (const { path, typo } of listUnknownParts(object)) {
      if (!typo) continue
      const { meant, canRename } = typo
      const fix = {
        title: `Rename to "${meant}"`,
        preferred: true,
        changes: [{ op: 'rename' as const, path, to: meant }],
      }
      report('typo', atKey(path), { key: String(path.at(-1)), meant }, { fixes: canRename ? [fix] : [] })
    }
  },
})
