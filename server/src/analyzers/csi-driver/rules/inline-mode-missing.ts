import { defineRule } from '../../contract/rule.ts'
import { addLifecycleMode, fieldOrSpecPlace, lifecycleModesOfDriver } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { exampleDriver } from './example.ts'

const POD = `---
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
        driver: files.csi.example.com
`

const spec = (modes: string): string => `  attachRequired: false
  podInfoOnMount: true
  fsGroupPolicy: File
  volumeLifecycleModes: [${modes}]
`

const NAME = 'files.csi.example.com'

export default defineRule<DriverRuleContext>()({
  id: 'csi/inline-mode-missing',
  severity: 'warning',
  docs: {
    finds:
      'A CSIDriver that does not allow inline volumes, although a pod in the checked files uses the driver for an inline volume.',
    why: 'An inline volume is a "csi" volume that is defined directly in a pod\'s spec. The kubelet rejects such a volume unless the CSIDriver lists Ephemeral in volumeLifecycleModes, so the pod never starts. The kubelet\'s error is: volume mode "Ephemeral" not supported by driver.\n\nIf the driver can mount inline volumes, add Ephemeral to volumeLifecycleModes. That field is immutable, so you have to recreate an existing CSIDriver. If the driver cannot mount inline volumes, use a PersistentVolumeClaim in the pod.',
    exceptions: [
      'The CSIDriver is in a template that Whichrule has not rendered, and a template expression may supply volumeLifecycleModes.',
      'Another CSIDriver with the same name lists Ephemeral. The pod may be meant for a cluster with that other CSIDriver.',
    ],
    fixes:
      'The quick fix adds Ephemeral to volumeLifecycleModes. The field is immutable, so the fix is not offered if Whichrule finds the CSIDriver in an earlier version of the files (--baseline).',
    bad: exampleDriver(spec('Persistent'), NAME) + POD,
    good: exampleDriver(spec('Persistent, Ephemeral'), NAME) + POD,
  },
  messages: {
    missing:
      '{title} never starts: it has an inline volume, which this driver does not support. Use a PersistentVolumeClaim, or add the mode Ephemeral.',
  },
  check({ driver, clusterContext, serving }, { report }) {
    const modes = lifecycleModesOfDriver(driver)
    if (!modes || modes.includes('Ephemeral') || !clusterContext) return
    if (clusterContext.inlineDrivers.has(driver.metadata.name)) return
    const uses = (clusterContext.uses.get(driver.metadata.name) ?? []).filter(use => use.by === 'inline')
    const [first] = uses
    if (!first) return
    const related = uses.map(({ at, object }) => ({
      at,
      object,
      message: 'An inline volume of this driver.',
    }))
    // kube-apiserver rejects this change in an existing object.
    const fixes = serving.old
      ? []
      : [{ title: 'Add the mode Ephemeral', changes: [addLifecycleMode(driver, 'Ephemeral')] }]
    report('missing', fieldOrSpecPlace(driver, 'volumeLifecycleModes'), { title: first.title }, { related, fixes })
  },
})
