import { withSource } from '../../../../base/wording.ts'
import type { ManifestCluster } from '../../../../cluster/cluster.ts'
import { searchedIn } from '../../../../cluster/gap.ts'
import { formatMinor } from '../../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { ExplanationDraft } from '../../../explanation.ts'
import { formatShortList, quoteIfNeeded as inWords } from '../../../quoting.ts'
import type { Unresolved } from '../facts.ts'
import type { Mounted } from '../preview.ts'
import type { ShownMount } from './shown-mount.ts'

/** "Mounted by vault.csi.example.com: tokens for vault in secrets, pod info; not attached" */
export function verdictOf(shown: ShownMount): string {
  const { taken, object } = shown
  const answer = answerOf(shown)
  if (!taken.incomplete) return answer
  const cause = object?.document.template ? 'Depends on template values' : 'Part of the files is unreadable'
  return `${cause}; as written: ${answer}`
}

function answerOf({ taken, preview, facts }: ShownMount): string {
  const { volume, versions } = facts
  if (!preview)
    return `Not mounted: kube-apiserver ${formatMinor(versions.apiserver)} rejects the CSIDriver: ${taken.errors[0] ?? ''}`
  const { mounted, lifecycle } = preview
  if (!mounted) return `Not mounted: ${lifecycle.error ?? ''}`
  const got = [tokensInWords(mounted), infoInWords(mounted)].filter(part => part !== '')
  const around = attachInWords(mounted)
  return `Mounted by ${inWords(volume.driver)}: ${[...(got.length > 0 ? [got.join(', ')] : ['no tokens or pod info']), around].join('; ')}`
}

function tokensInWords({ handover: { tokens } }: Mounted): string {
  if (!tokens) return ''
  const audiences = [...tokens.tokens.keys()].map(audience => audience || 'the API server')
  return `tokens for ${formatShortList(audiences, audience => (audience === 'the API server' ? audience : inWords(audience)))} in ${tokens.way}`
}

const infoInWords = ({ handover }: Mounted): string =>
  handover.volumeContext.some(({ from }) => from === 'pod-info') ? 'pod info' : ''

const attachInWords = ({ attachment }: Mounted): string =>
  attachment.volumeAttachment ? 'attached first' : 'not attached'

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
    verdict: () => problem,
    outcome:
      missing === undefined
        ? { published: false, dependsOn: [] }
        : { published: 'depends', dependsOn: [`${missing}, which is not in ${source}`] },
    trace: () => [{ role: 'rule', subject: 'volume', label: 'volume', result, reason: problem, at: place }],
  }
}
