import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { driverFieldPath, driverSpecPath } from '../model/model.ts'
import { driverWarnings, supportsTokensInSecrets } from '../validate/warnings.ts'

const HEAD = `apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: vault.csi.example.com
spec:
  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
  requiresRepublish: true
  tokenRequests:
    - audience: vault
`

const FIELD = 'serviceAccountTokenInSecrets'

export default defineRule<DriverRuleContext>()({
  id: 'csi/tokens-in-volume-context',
  severity: 'information',
  docs: {
    finds: 'A driver whose tokens are passed in volume_context, which is not treated as secret.',
    why: 'The logging library of most drivers hides secrets but not volume_context, so pod tokens were written to logs (CVE-2023-2878 in secrets-store-csi-driver, CVE-2024-3744 in azurefile-csi-driver). In Kubernetes 1.35 and later they can be passed in secrets. The API server warns if the field is unset, but not if it is false.',
    exceptions: [
      'Clusters before Kubernetes 1.35, and clusters with the feature gate CSIServiceAccountTokenSecrets off.',
    ],
    fixes:
      'Sets serviceAccountTokenInSecrets to true. Do this only after every node runs a driver that reads secrets first, then volume_context.',
    bad: HEAD,
    good: `${HEAD}  ${FIELD}: true
`,
  },
  messages: {
    unset:
      "Pod tokens may end up in the driver's logs, because they are passed in volume_context. Once every node runs a driver that reads secrets, set serviceAccountTokenInSecrets: true.",
    off: "Pod tokens may end up in the driver's logs, because they are passed in volume_context. Set this to true once every node runs a driver that reads secrets.",
  },
  check({ kept, serving, rejected }, { report }) {
    const { tokenRequests, serviceAccountTokenInSecrets: value } = kept
    if (!supportsTokensInSecrets(serving) || tokenRequests.length === 0 || value === true || rejected) return
    if (kept.given.has(FIELD)) {
      if (value !== false) return
      const path = driverFieldPath(kept, FIELD)
      const fix = { title: `Set ${FIELD} to true`, changes: [{ op: 'set', path, value: true } as const] }
      return report('off', atKey(path), {}, { fixes: [fix] })
    }
    if (kept.incomplete) return
    const insert = { op: 'insert', path: driverSpecPath(kept), key: FIELD, value: true } as const
    const fixes = [{ title: `Add ${FIELD}: true`, changes: [insert] }]
    const [apiServer] = driverWarnings(kept, serving)
    report('unset', atKey(driverFieldPath(kept, 'tokenRequests')), {}, { fixes, ...(apiServer && { apiServer }) })
  },
})
