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
    why: 'serviceAccountTokenInSecrets moves a pod\'s tokens from the volume_context field of the CSI request to its "secrets" field. This change takes effect on all nodes immediately, but a DaemonSet is rolled out node by node. Mounts fail on nodes where the old driver still looks for the tokens only in volume_context.\n\nTo migrate safely, first upgrade the API servers and then all kubelets to Kubernetes 1.35 or later. Next, roll out a driver version that looks for tokens in "secrets" and falls back to volume_context. Once all nodes run that version, set serviceAccountTokenInSecrets: true in a separate update. To roll back, remove that field before you downgrade the driver.',
    exceptions: [
      'You compare with an earlier version of the files (--baseline), and serviceAccountTokenInSecrets was already true in that version.',
      "The comparison with an earlier version shows that the CSIDriver is new, or that the DaemonSet's pod template has not changed.",
      'The field is inside a conditional block of a template that Whichrule has not rendered.',
      "Whichrule does not find the driver's DaemonSet in the same file, chart or overlay. It looks for a DaemonSet that mentions the driver's name, for example in a path below /var/lib/kubelet/plugins. If there is only one CSIDriver, a DaemonSet with a node-driver-registrar container also counts.",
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
