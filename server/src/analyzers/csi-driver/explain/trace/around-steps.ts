import { listAnd } from '../../../../base/wording.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { hasConditions, type Truth } from '../../../contract/truth.ts'
import type { Attachment } from '../../evaluate/lifecycle.ts'
import type { Preview } from '../../evaluate/preview.ts'
import {
  formatDefaultSuffix,
  locateDriverField,
  markDecidingStep,
  placeOrDriverPlace,
  type ShownMount,
  type ShownMounted,
} from './shown-mount.ts'

const FIELD = 'volumeLifecycleModes'

/**
 * Builds the trace step that says whether the driver's volumeLifecycleModes allow this kind of volume.
 * `simulation.object` is the CSIDriver, if there is one.
 */
export function buildLifecycleStep(simulation: ShownMount, { lifecycle }: Preview): StepDraft {
  const { mode, error } = lifecycle
  const { volume } = simulation.facts
  const volumeKind = formatVolumeKind(volume.inline)
  const place = simulation.object ? locateDriverField(simulation, FIELD) : placeOrDriverPlace(simulation, volume.at)
  if (error !== undefined) {
    const reason = `${volumeKind}, not mounted by the kubelet: ${error}`
    // There are only two modes, and a stored CSIDriver has at least one.
    const supportedKind = formatVolumeKind(!volume.inline)
    const brief = simulation.object ? `allows ${supportedKind}s, not ${volumeKind}s` : 'needs a CSIDriver'
    return { label: mode, result: 'no-match', reason, ...place, ...markDecidingStep(brief) }
  }
  const why = describeModeSupport(simulation)
  const mark = simulation.object && !volume.isBlock && markDecidingStep(`allows ${volumeKind}s`)
  return { label: mode, result: 'match', reason: `${volumeKind}; ${why}`, ...place, ...mark }
}

const formatVolumeKind = (isInline: boolean): string => (isInline ? 'inline volume' : 'PVC-backed volume')

function describeModeSupport(shown: ShownMount): string {
  if (shown.facts.volume.isBlock) return 'the modes do not matter for raw block volumes'
  return shown.object ? `supported by the driver${formatDefaultSuffix(shown, FIELD)}` : 'supported without a CSIDriver'
}

/** What happens before the volume is mounted for the pod: attaching and staging. */
export function buildAttachAndStageSteps(simulation: ShownMounted): StepDraft[] {
  const { attachment, stage } = simulation.mounted
  return [
    {
      label: 'attach',
      result: attachment.volumeAttachment ? 'match' : 'not-reached',
      reason: formatAttach(attachment, simulation),
      ...locateDriverField(simulation, 'attachRequired'),
      ...(attachment.volumeAttachment && { steps: [controllerStep(attachment.controllerPublish, simulation)] }),
    },
    {
      label: 'NodeStageVolume',
      result: resultOf(stage),
      reason: simulation.facts.volume.inline ? 'inline volumes are not staged' : formatStage(stage),
      ...placeOrDriverPlace(simulation, simulation.facts.volume.at),
    },
  ]
}

function formatAttach({ why }: Attachment, simulation: ShownMounted): string {
  switch (why) {
    case 'inline':
      return 'inline volumes are never attached, regardless of attachRequired'
    case 'no-driver':
      return 'without a CSIDriver, Kubernetes creates a VolumeAttachment, and the kubelet waits for the external-attacher'
    case 'required':
      return `attachRequired is true${formatDefaultSuffix(simulation, 'attachRequired')}: Kubernetes creates a VolumeAttachment, and the kubelet waits for the external-attacher`
    case 'not-required':
      return 'attachRequired is false: no VolumeAttachment'
  }
}

const controllerStep = (publishes: Truth, shown: ShownMounted): StepDraft => ({
  label: 'ControllerPublishVolume',
  result: resultOf(publishes),
  reason: reasonOf(
    publishes,
    'the driver has PUBLISH_UNPUBLISH_VOLUME, so its controller is called',
    'the driver does not have PUBLISH_UNPUBLISH_VOLUME, so the external-attacher marks the volume as attached without a call',
  ),
  ...locateDriverField(shown, 'attachRequired'),
})

const formatStage = (stage: Truth): string =>
  reasonOf(
    stage,
    'the driver has STAGE_UNSTAGE_VOLUME; it gets the volume attributes, but no pod info or tokens',
    'the driver does not have STAGE_UNSTAGE_VOLUME',
  )

function reasonOf(isCalled: Truth, ifCalled: string, otherwise: string): string {
  if (hasConditions(isCalled)) return `depends on ${listAnd(isCalled.map(({ on }) => on))}`
  return isCalled ? ifCalled : otherwise
}

function resultOf(isCalled: Truth): StepDraft['result'] {
  if (hasConditions(isCalled)) return 'depends'
  return isCalled ? 'match' : 'not-reached'
}
