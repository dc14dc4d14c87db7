import { withSource } from '../../../../base/wording.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { searchedIn } from '../../../../cluster/gap.ts'
import { formatMinor } from '../../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { ExplanationDraft, Reason } from '../../../explanation.ts'
import { formatShortList, quoteIfNeeded as inWords } from '../../../quoting.ts'
import type { Unresolved } from '../facts.ts'
import type { Mounted } from '../preview.ts'
import { FS_GROUP } from '../reasons.ts'
import type { ShownMount } from './shown-mount.ts'

/** "vault.csi.example.com gets tokens for vault in secrets and pod info" */
export function reasonOf(shown: ShownMount): Reason {
  const [text = '', ...remarks] = sentencesOf(shown)
  if (!shown.taken.incomplete) return { text, remarks }
  const cause = shown.object?.document.template ? 'Template values' : 'An unreadable part of the files'
  return { text: `${cause} can change the CSIDriver`, remarks: [`As written: ${text}`, ...remarks] }
}

function sentencesOf(shown: ShownMount): string[] {
  const { taken, preview, facts, object } = shown
  const driver = inWords(facts.volume.driver)
  if (!preview)
    return [
      `kube-apiserver ${formatMinor(facts.versions.apiserver)} rejects the CSIDriver`,
      ...taken.errors.slice(0, 1),
    ]
  const { mounted, lifecycle } = preview
  if (!mounted) {
    const cause = object
      ? `does not list ${lifecycle.mode} in volumeLifecycleModes`
      : 'has no CSIDriver, which inline volumes need'
    return [`${driver} ${cause}`, `The kubelet reports: ${lifecycle.error ?? ''}`]
  }
  const got = [tokensInWords(mounted), infoInWords(mounted)].filter(part => part !== '')
  return [
    ...missingInWords(shown, mounted),
    `${driver} gets ${got.join(', and ') || 'no tokens or pod info'}`,
    `The volume is ${mounted.attachment.volumeAttachment ? 'attached first' : 'not attached'}`,
  ]
}

/** What the CSIDriver or the pod asks for, and will not get. */
function missingInWords({ taken, facts }: ShownMount, { handover, fsGroup }: Mounted): string[] {
  const { versions, pod } = facts
  const isDropped = taken.dropped.includes('spec.serviceAccountTokenInSecrets')
  const tooOld = isDropped
    ? `kube-apiserver ${formatMinor(versions.apiserver)} drops`
    : `kubelet ${formatMinor(versions.kubelet)} ignores`
  const isMoved = handover.tokens && (isDropped || handover.tokens.why === 'old-kubelet')
  const isIgnored = pod.fsGroup !== undefined && fsGroup.by === 'none'
  const unless = fsGroup.unlessDriver || fsGroup.unlessFsType
  return [
    ...(isMoved ? [`The tokens are not in secrets, because ${tooOld} serviceAccountTokenInSecrets`] : []),
    ...(handover.noTokens === 'block' ? ['The driver gets no tokens for a raw block volume'] : []),
    ...(isIgnored
      ? [`fsGroup ${pod.fsGroup} ${unless ? 'may not be' : 'is not'} applied: ${FS_GROUP[fsGroup.why]}`]
      : []),
  ]
}

function tokensInWords({ handover: { tokens } }: Mounted): string {
  if (!tokens) return ''
  const audiences = [...tokens.tokens.keys()].map(audience => audience || 'the API server')
  return `tokens for ${formatShortList(audiences, audience => (audience === 'the API server' ? audience : inWords(audience)))} in ${tokens.way}`
}

const infoInWords = ({ handover }: Mounted): string =>
  handover.volumeContext.some(({ from }) => from === 'pod-info') ? 'pod info' : ''

/** The answer if the files do not lead to a CSI volume. `other`: the place to show if `at` is undefined. */
export function unresolved(found: Unresolved, other: KubernetesObject, cluster: ManifestCluster): ExplanationDraft {
  const { missing, at } = found
  const source = searchedIn(cluster, ['Pod', 'PersistentVolume', 'StorageClass'])
  const problem = withSource(found.problem, source)
  const object = at?.object ?? other
  const place = at?.place ?? atEntry(object.path)
  const result = missing === undefined ? 'no-match' : 'depends'
  return {
    kind: 'csi-driver',
    object,
    reason: () => ({ text: problem }),
    outcome:
      missing === undefined
        ? { published: false, dependsOn: [] }
        : { published: 'depends', dependsOn: [`${missing}, which is not in ${source}`] },
    trace: () => [{ role: 'rule', subject: 'volume', label: 'volume', result, reason: problem, at: place }],
  }
}
