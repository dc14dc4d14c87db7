import { atKey, atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { isDriverFieldOff } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import type { DriverUse } from '../evaluate/cluster/uses.ts'
import { OWN_KEYS, POD_INFO_KEYS, TOKENS_KEY } from '../evaluate/publish-parameters.ts'
import type { CsiDriver } from '../model/model.ts'
import { exampleDriver } from './example.ts'

const pod = (attributes: string): string => `---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
spec:
  containers:
    - name: web
      image: web
  volumes:
    - name: files
      csi:
        driver: vault.csi.example.com
        volumeAttributes:
          ${attributes}
`

const SPEC = `  attachRequired: false
  podInfoOnMount: true
  volumeLifecycleModes: [Ephemeral]
`

export default defineRule<DriverRuleContext>()({
  id: 'csi/reserved-attribute',
  severity: 'warning',
  docs: {
    finds: 'A volume attribute that only the kubelet should set.',
    why: "The kubelet uses volume attributes that start with csi.storage.k8s.io/ to tell the driver which pod mounts a volume. With podInfoOnMount: true, the kubelet overwrites these pod attributes, so setting them yourself has no effect. Without podInfoOnMount, the driver receives the values that the pod's author wrote. If the driver trusts those values, one pod can impersonate another.\n\nThe attribute csi.storage.k8s.io/serviceAccount.tokens can also be forged. The kubelet overwrites it only if the CSIDriver has tokenRequests and does not enable serviceAccountTokenInSecrets.",
    bad: exampleDriver(SPEC) + pod('csi.storage.k8s.io/pod.namespace: kube-system'),
    good: exampleDriver(SPEC) + pod('role: web'),
  },
  messages: {
    lost: '{key} in {title} has no effect: the kubelet overwrites it.',
    forged:
      'A pod may impersonate another one: {title} sets {key}, and the driver receives it unchecked. Remove it, or set podInfoOnMount: true.',
    forgedAlways:
      'A pod may impersonate another one: {title} sets {key}, and the driver receives it unchecked. Remove it.',
  },
  check({ driver, kept, clusterContext }, { report }) {
    const { name, path } = driver.metadata
    for (const use of clusterContext?.uses.get(name) ?? []) {
      for (const key of use.attributes.keys()) {
        if (!isReserved(key, use)) continue
        const message = messageFor(key, driver, kept)
        if (message === undefined) continue
        const related = [{ at: atKey([...use.attributesPath, key]), object: use.object, message: 'The attribute.' }]
        report(message, atValue([...path, 'name']), { title: use.title, key: quoteIfNeeded(key) }, { related })
        break
      }
    }
  },
})

/**
 * Checks whether only the kubelet should set the attribute. For PersistentVolumes the prefix is not enough, because
 * drivers legitimately copy provisioner keys such as csi.storage.k8s.io/pvc/name.
 */
const isReserved = (key: string, { by }: DriverUse): boolean =>
  by === 'inline' ? key.startsWith(OWN_KEYS) : WRITTEN.has(key)

/**
 * Determines whether the kubelet overwrites the attribute ('lost') or passes it to the driver unchecked. Returns
 * undefined if that depends on a template.
 */
function messageFor(key: string, driver: CsiDriver, kept: CsiDriver): 'lost' | 'forged' | 'forgedAlways' | undefined {
  if (key === TOKENS_KEY) {
    if (kept.incomplete) return undefined
    return kept.tokenRequests.length > 0 && !kept.serviceAccountTokenInSecrets ? 'lost' : 'forgedAlways'
  }
  if (!POD_INFO.has(key)) return 'forgedAlways'
  if (driver.podInfoOnMount === true) return 'lost'
  return isDriverFieldOff(driver, 'podInfoOnMount') ? 'forged' : undefined
}

const POD_INFO: ReadonlySet<string> = new Set(POD_INFO_KEYS)
const WRITTEN: ReadonlySet<string> = new Set([...POD_INFO_KEYS, TOKENS_KEY])
