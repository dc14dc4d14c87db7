import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { formatSearchScope } from '../../../../cluster/gap.ts'
import { formatMinor } from '../../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { ExplanationDraft, Reason } from '../../../explanation.ts'
import { quoteIfNeeded as format, formatShortList } from '../../../quoting.ts'
import { createClusterWords, FILES_WORDS } from '../../../source-words.ts'
import type { Unresolved } from '../facts.ts'
import type { Mounted } from '../preview.ts'
import type { ShownMount } from './shown-mount.ts'

/** "vault.csi.example.com gets tokens for vault in secrets" */
export function buildMountReason(shown: ShownMount): Reason {
  const [text = '', ...notes] = sentencesOf(shown)
  if (!shown.taken.incomplete) return { text, notes }
  const cause = shown.object?.document.template ? 'Template values' : 'An unreadable part of the files'
  return { text, notes: [`${cause} can change the answer`, ...notes] }
}

/** Summarizes a mount. The first sentence is the verdict, and the rest are notes. */
function sentencesOf(simulation: ShownMount): string[] {
  const { taken: admission, preview, facts, object } = simulation
  const driver = format(facts.volume.driver)
  if (!preview)
    return [
      `kube-apiserver ${formatMinor(facts.versions.apiserver)} rejects the CSIDriver`,
      ...admission.errors.slice(0, 1),
    ]
  const { mounted, lifecycle } = preview
  if (!mounted) {
    const cause = object
      ? `does not list ${lifecycle.mode} in volumeLifecycleModes`
      : 'has no CSIDriver, which inline volumes need'
    return [`${driver} ${cause}`, `The kubelet reports: ${lifecycle.error ?? ''}`]
  }
  const { fsGroup, attachment } = mounted
  const fsGroupCaveat = ignoresFsGroup(simulation, mounted)
    ? `, but the kubelet ${fsGroup.unlessFsType ? 'might' : 'does'} not apply fsGroup ${facts.pod.fsGroup}`
    : ''
  return [
    ...misplacedTokens(simulation, mounted),
    `${driver} gets ${formatTokens(mounted)}${fsGroupCaveat}`,
    `It gets ${hasPodInfo(mounted) ? '' : 'no '}pod info, and the volume is ${attachment.volumeAttachment ? 'attached first' : 'not attached'}`,
  ]
}

export const ignoresFsGroup = ({ facts }: ShownMount, { fsGroup }: Mounted): boolean =>
  facts.pod.fsGroup !== undefined && fsGroup.by === 'none'

/**
 * Returns a warning if the CSIDriver asks for tokens in secrets, but kube-apiserver drops the field or the kubelet
 * ignores it.
 */
function misplacedTokens({ taken, facts: { versions } }: ShownMount, { handover: { tokens } }: Mounted): string[] {
  const isDropped = taken.dropped.includes('spec.serviceAccountTokenInSecrets')
  if (!tokens || !(isDropped || tokens.why === 'old-kubelet')) return []
  const cause = isDropped
    ? `kube-apiserver ${formatMinor(versions.apiserver)} drops`
    : `kubelet ${formatMinor(versions.kubelet)} ignores`
  return [`The tokens are not in secrets, because ${cause} serviceAccountTokenInSecrets`]
}

function formatTokens({ handover: { tokens, noTokens } }: Mounted): string {
  if (!tokens) return noTokens === 'block' ? 'no tokens for a raw block volume' : 'no tokens'
  const audiences = [...tokens.tokens.keys()]
  return `tokens for ${formatShortList(audiences, audience => (audience === '' ? 'the API server' : format(audience)))} in ${tokens.way}`
}

const hasPodInfo = ({ handover }: Mounted): boolean => handover.volumeContext.some(({ from }) => from === 'pod-info')

/**
 * Explains a mount that does not resolve to a CSI volume. Points at `fallbackObject` if the failure has no location.
 */
export function explainUnresolvedMount(
  failure: Unresolved,
  fallbackObject: KubernetesObject,
  cluster: ManifestCluster,
): ExplanationDraft {
  const { missing: missingObject, at } = failure
  const source = formatSearchScope(cluster, ['Pod', 'PersistentVolume', 'StorageClass'])
  const problem = failure.problem(cluster.isFromLiveCluster ? createClusterWords(source) : FILES_WORDS)
  const object = at?.object ?? fallbackObject
  const place = at?.place ?? atEntry(object.path)
  const result = missingObject === undefined ? 'no-match' : 'depends'
  return {
    kind: 'csi-driver',
    object,
    reason: () => ({ text: problem }),
    outcome:
      missingObject === undefined
        ? { published: false, dependsOn: [] }
        : { published: 'depends', dependsOn: [`${missingObject}, which is not in ${source}`] },
    trace: () => [{ role: 'rule', subject: 'volume', label: 'volume', result, reason: problem, at: place }],
  }
}
