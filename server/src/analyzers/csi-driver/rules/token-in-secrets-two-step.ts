import { readPodSpec } from '../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../cluster/workload.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { atEntry, atValue } from '../../../yaml/path.ts'
import { nodeToValue } from '../../../yaml/value.ts'
import { defineRule } from '../../contract/rule.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { fieldOrSpecPlace, findFieldTemplateGuards } from '../analysis/advice-parts.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { findDriverPlugins } from '../evaluate/cluster/driver-context.ts'
import { driverSpecPath } from '../model/model.ts'
import { exampleDriver, examplePlugin, TOKEN_SPEC } from './example.ts'

const FIELD = 'serviceAccountTokenInSecrets'

const UNSET = TOKEN_SPEC.replace(`  ${FIELD}: true\n`, '')

export default defineRule<DriverRuleContext>()({
  id: 'csi/token-in-secrets-two-step',
  severity: 'warning',
  docs: {
    finds: "A CSIDriver that enables serviceAccountTokenInSecrets and is applied together with the driver's DaemonSet.",
    why: 'The field takes effect immediately, while a DaemonSet is rolled out node by node. A node that still runs a driver that reads only volume_context finds no tokens, and mounts fail there. Use five steps: (1) API servers at 1.35 or later; (2) all kubelets at 1.35 or later; (3) a driver that reads secrets first, then volume_context; (4) its DaemonSet rolled out on all nodes; (5) the field set to true, in a second update. To go back, unset the field first.',
    exceptions: [
      "A field that was already true in the baseline, and one in a condition of a template that is not rendered. A DaemonSet is the driver's if it contains the driver's name or its directory below /var/lib/kubelet/plugins, or if it has a node-driver-registrar and there is no other CSIDriver in the file or target.",
    ],
    bad: exampleDriver(TOKEN_SPEC) + examplePlugin('vault.csi.example.com'),
    good: exampleDriver(UNSET) + examplePlugin('vault.csi.example.com'),
  },
  messages: {
    both: 'Mounts fail on nodes that still run the old driver, because it does not find the tokens. Roll out DaemonSet {name} first, then set this field.',
  },
  check(context, { report }) {
    const { kept, serving, clusterContext, object, areTogether } = context
    if (kept.serviceAccountTokenInSecrets !== true || serving.old?.serviceAccountTokenInSecrets === true) return
    if (!clusterContext || findFieldTemplateGuards(context, FIELD).length > 0) return
    const plugins = findDriverPlugins(object, clusterContext, areTogether).filter(
      ({ workload }) =>
        workload.kind === 'DaemonSet' &&
        areTogether(object, workload.object) &&
        canRollOutWithChange(workload, context),
    )
    // Charts often have a second DaemonSet for Windows, which few clusters run.
    const plugin = plugins.find(({ workload }) => !isForWindows(workload)) ?? plugins[0]
    if (!plugin) return
    const { workload, path } = plugin
    const related = [
      { at: atEntry(workload.object.path), object: workload.object, message: "The driver's DaemonSet." },
      { at: atValue(path), object: workload.object, message: 'This identifies the driver.' },
    ]
    const at = kept.given.has(FIELD) ? fieldOrSpecPlace(kept, FIELD) : atEntry(driverSpecPath(kept))
    report('both', at, { name: quoteIfNeeded(workload.name || '(no name)') }, { related })
  },
})

/**
 * Checks whether this change may roll out the DaemonSet while nodes still run an older driver. False if the baseline
 * shows a first install or an unchanged pod template. A DaemonSet in another file may just lack a baseline, so it
 * counts as changing.
 */
function canRollOutWithChange({ object }: Workload, { before, serving, object: driver }: DriverRuleContext): boolean {
  if (!before) return true
  if (!serving.old) return false
  const old = before(object)
  return old ? templateOf(old) !== templateOf(object) : object.uri !== driver.uri
}

const isForWindows = (workload: Workload): boolean =>
  readPodSpec(workload).textMap('nodeSelector').get('kubernetes.io/os') === 'windows'

const templateOf = ({ root }: KubernetesObject): string =>
  JSON.stringify(nodeToValue(nodeAt(root, ['spec', 'template'])))
