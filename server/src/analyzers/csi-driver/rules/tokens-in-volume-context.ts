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
    why: 'By default, the kubelet passes a pod\'s service account tokens to the driver in the volume_context field of the CSI request. Most drivers redact the request\'s "secrets" field in their logs, but not volume_context. Tokens have leaked into logs this way (CVE-2023-2878 in secrets-store-csi-driver, CVE-2024-3744 in azurefile-csi-driver).\n\nIn Kubernetes 1.35 and later, serviceAccountTokenInSecrets: true makes the kubelet pass the tokens in the "secrets" field instead. kube-apiserver warns if serviceAccountTokenInSecrets is unset, but not if it is false. Whichrule reports both cases.',
    exceptions: [
      'You check the files for a Kubernetes version before 1.35, which does not have serviceAccountTokenInSecrets.',
      "The feature gate CSIServiceAccountTokenSecrets is disabled in Whichrule's featureGates setting.",
    ],
    fixes:
      'The quick fix sets serviceAccountTokenInSecrets to true. Apply it only after every node runs a driver version that looks for tokens in "secrets" and falls back to volume_context.',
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
