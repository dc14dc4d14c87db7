import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { fieldOrSpecPlace, isDriverFieldUnset, lifecycleModesOfDriver } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { findDriverPlugins } from '../evaluate/cluster/driver-context.ts'
import { mayAttach, type Plugin } from '../evaluate/cluster/plugins.ts'
import { setDriverField } from '../model/model.ts'
import { exampleDriver } from './example.ts'

const controller = (sidecar: string): string => `---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: files-csi-controller
  namespace: kube-system
spec:
  selector:
    matchLabels:
      app: files-csi-controller
  template:
    metadata:
      labels:
        app: files-csi-controller
    spec:
      containers:
        - name: driver
          image: registry.example.com/files-csi:2.0.0
          args: [--drivername=files.csi.example.com]
        - name: ${sidecar}
          image: registry.example.com/${sidecar}:5.2.0
`

const spec = (attach: string): string => `  attachRequired: ${attach}
  fsGroupPolicy: File
`

const NAME = 'files.csi.example.com'

export default defineRule<DriverRuleContext>()({
  id: 'csi/attach-without-attacher',
  severity: 'warning',
  docs: {
    finds: 'A driver that requires attaching, although its controller has no external-attacher.',
    why: 'Kubernetes creates a VolumeAttachment for each PVC-backed volume, and the kubelet waits until it is marked as attached. That is the job of the external-attacher; without it, pods never start: "timed out waiting for external-attacher". attachRequired is true by default.',
    exceptions: [
      'Drivers with only inline volumes, drivers whose controller is not in these files, and namespaces in which a workload has the image of the external-attacher or one that a template fills in.',
    ],
    fixes:
      'Sets attachRequired to false. This is right for drivers that mount volumes without attaching them, and cannot be changed later.',
    bad: exampleDriver(spec('true'), NAME) + controller('csi-provisioner'),
    good: exampleDriver(spec('false'), NAME) + controller('csi-provisioner'),
  },
  messages: {
    none: 'Pods never start: this driver requires attaching, but its controller {name} has no external-attacher. Set attachRequired: false, or add the sidecar.',
  },
  check({ object, driver, areTogether, clusterContext, serving }, { report }) {
    const { attachRequired } = driver
    if (attachRequired !== true && !isDriverFieldUnset(driver, 'attachRequired')) return
    if (!clusterContext || !lifecycleModesOfDriver(driver)?.includes('Persistent')) return
    const plugins = findDriverPlugins(object, clusterContext, areTogether)
    const controller = plugins.find(isController)
    if (!controller || controller.workload.incomplete || plugins.some(({ workload }) => mayAttach(workload))) return
    if (clusterContext.cluster.workloadsIn(controller.workload.namespace).some(mayAttach)) return
    const { workload } = controller
    const related = [
      { at: atEntry(workload.object.path), object: workload.object, message: "The driver's controller." },
    ]
    // kube-apiserver rejects this change in an existing object.
    const fixes = serving.old
      ? []
      : [{ title: 'Set attachRequired to false', changes: [setDriverField(driver, 'attachRequired', false)] }]
    report(
      'none',
      fieldOrSpecPlace(driver, 'attachRequired'),
      { name: quoteIfNeeded(workload.name) },
      { related, fixes },
    )
  },
})

/** The images of the sidecars that create, resize or snapshot volumes. They run in the driver's controller. */
const CONTROLLER_IMAGE = /(?:csi|external)-(?:provisioner|resizer|snapshotter)/

const isController = ({ workload, texts }: Plugin): boolean =>
  (workload.kind === 'Deployment' || workload.kind === 'StatefulSet') &&
  texts.containers.some(({ image }) => CONTROLLER_IMAGE.test(image))
