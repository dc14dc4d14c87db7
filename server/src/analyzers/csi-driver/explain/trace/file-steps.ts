import { formatMinor } from '../../../../kubernetes/version.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { quoteIfNeeded as format } from '../../../shared/quoting.ts'
import type { TokenTransport } from '../../evaluate/publish-parameters.ts'
import { formatFsGroupReason, formatSeLinuxReason } from '../reasons.ts'
import { formatDefaultSuffix, locateDriverField, markDecidingStep, type ShownMounted } from './shown-mount.ts'

/**
 * Builds the trace step that says who applies the pod's fsGroup, if it has one. The result is "depends" if an unknown
 * driver capability or fsType could change that.
 */
export function buildFsGroupSteps(simulation: ShownMounted): StepDraft[] {
  const { fsGroup } = simulation.mounted
  const group = simulation.facts.pod.fsGroup
  if (group === undefined) return []
  const resultIfCertain = fsGroup.by === 'none' ? 'not-reached' : 'match'
  return [
    {
      label: `fsGroup ${group}`,
      result: fsGroup.unlessDriver || fsGroup.unlessFsType ? 'depends' : resultIfCertain,
      reason: `${BY[fsGroup.by]}: ${formatFsGroupReason(fsGroup)}`,
      ...locateDriverField(simulation, 'fsGroupPolicy'),
    },
  ]
}

const BY = { kubelet: 'applied by the kubelet', driver: 'applied by the driver', none: 'not applied' } as const

export function buildSeLinuxStep(shown: ShownMounted): StepDraft {
  const { option, why } = shown.mounted.selinux
  const resultIfCertain = option === undefined ? 'not-reached' : 'match'
  return {
    label: 'SELinux',
    result: why === 'node-unknown' ? 'depends' : resultIfCertain,
    reason: option === undefined ? formatSeLinuxReason(why) : `${formatSeLinuxReason(why)}: ${option}`,
    ...locateDriverField(shown, 'seLinuxMount'),
  }
}

export function buildRepublishStep(simulation: ShownMounted): StepDraft {
  const { republish } = simulation.mounted
  const place = locateDriverField(simulation, 'requiresRepublish')
  const label = 'republish'
  if (republish === undefined) return { label, result: 'not-reached', reason: 'not for raw block volumes', ...place }
  return {
    label,
    result: republish ? 'match' : 'not-reached',
    reason: republish
      ? 'NodePublishVolume is repeated every 60 to 90 seconds while the pod runs'
      : `NodePublishVolume is called once${formatDefaultSuffix(simulation, 'requiresRepublish')}`,
    ...place,
  }
}

/** Builds the trace step for the tokens that the driver gets, if there are any. */
export function buildTokenSteps(simulation: ShownMounted): StepDraft[] {
  const { tokens } = simulation.mounted.handover
  if (!tokens) return []
  const kubelet = formatMinor(simulation.facts.versions.kubelet)
  const ignoredBy = findIgnoringComponent(simulation, tokens.why)
  const field = tokens.why === 'unset' && !ignoredBy ? 'tokenRequests' : 'serviceAccountTokenInSecrets'
  return [
    {
      label: 'tokens',
      result: ignoredBy ? 'no-match' : 'match',
      reason: formatWay(tokens.why === 'unset' && ignoredBy ? 'dropped' : tokens.why, kubelet),
      ...locateDriverField(simulation, field),
      ...markDecidingStep(ignoredBy ? `ignored by ${ignoredBy}` : `tokens in ${tokens.way}`),
      steps: [...tokens.tokens].map(([audience, seconds]) => ({
        label: audience === '' ? '"" (the API server)' : format(audience),
        result: 'match',
        reason: `for service account ${format(simulation.facts.pod.serviceAccountName)}, bound to the pod, valid for ${seconds} seconds`,
        ...locateDriverField(simulation, 'tokenRequests'),
      })),
    },
  ]
}

/** Names the component that is too old for serviceAccountTokenInSecrets: "kubelet 1.34". */
function findIgnoringComponent({ taken, facts: { versions } }: ShownMounted, why: TokenTransport): string | undefined {
  if (taken.dropped.includes('spec.serviceAccountTokenInSecrets'))
    return `kube-apiserver ${formatMinor(versions.apiserver)}`
  return why === 'old-kubelet' ? `kubelet ${formatMinor(versions.kubelet)}` : undefined
}

function formatWay(why: TokenTransport | 'dropped', kubelet: string): string {
  switch (why) {
    case 'in-secrets':
      return 'only in secrets: serviceAccountTokenInSecrets is true'
    case 'unset':
      return 'in volume_context: serviceAccountTokenInSecrets is unset'
    case 'dropped':
      return 'in volume_context: serviceAccountTokenInSecrets is dropped'
    case 'off':
      return 'in volume_context: serviceAccountTokenInSecrets is false'
    case 'old-kubelet':
      return `in volume_context: kubelet ${kubelet} does not support serviceAccountTokenInSecrets (1.35 and later do), so a driver that reads only secrets fails`
  }
}
