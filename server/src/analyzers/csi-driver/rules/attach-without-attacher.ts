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
    why: 'Unless a CSIDriver sets attachRequired: false, Kubernetes creates a VolumeAttachment for each of the driver\'s PVC-backed volumes. The kubelet waits until the external-attacher sidecar marks the VolumeAttachment as attached. Without that sidecar, pods never start, and their events say "timed out waiting for external-attacher".',
    exceptions: [
      'The driver supports only inline volumes (the mode Ephemeral), which are never attached.',
      "The Deployment or StatefulSet of the driver's controller is not in the checked files.",
      "Another workload in the controller's namespace runs the external-attacher image.",
      "A workload in the controller's namespace gets its image from an unrendered template expression, so it may be the external-attacher.",
    ],
    fixes:
      'The quick fix sets attachRequired to false. Use it only if the driver mounts volumes without attaching them. The field cannot be changed after the CSIDriver is created.',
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
