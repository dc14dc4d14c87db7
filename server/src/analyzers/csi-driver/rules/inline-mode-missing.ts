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
    finds: 'A driver that does not support inline volumes, although a pod in the files has one.',
    why: 'The kubelet rejects the volume, and the pod never starts: volume mode "Ephemeral" not supported by driver. Either add the mode, if the driver can mount inline volumes, or use a PersistentVolumeClaim in the pod. The modes of an existing CSIDriver are immutable.',
    exceptions: [
      'Modes that a template may add. Drivers for which another CSIDriver of the same name has the mode: the pod may be meant for that one.',
    ],
    fixes: 'Adds the mode Ephemeral to a new object.',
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
