import { listAnd } from '../../../../base/wording.ts'
import type { StepDraft } from '../../../explanation.ts'
import { hasConditions, type Truth } from '../../../truth.ts'
import type { Attachment } from '../lifecycle.ts'
import type { Preview } from '../preview.ts'
import {
  formatDefaultSuffix,
  locateDriverField,
  markDecidingStep,
  placeOrDriverPlace,
  type ShownMount,
  type ShownMounted,
} from './shown-mount.ts'

const FIELD = 'volumeLifecycleModes'

export function buildLifecycleStep(shown: ShownMount, { lifecycle }: Preview): StepDraft {
  const { mode, error } = lifecycle
  const { volume } = shown.facts
  const what = volume.inline ? 'inline volume' : 'PVC-backed volume'
  const place = shown.object ? locateDriverField(shown, FIELD) : placeOrDriverPlace(shown, volume.at)
  if (error !== undefined) {
    const reason = `${what}, not mounted by the kubelet: ${error}`
    const brief = shown.object ? `does not allow ${what}s` : 'needs a CSIDriver'
    return { label: mode, result: 'no-match', reason, ...place, ...markDecidingStep(brief) }
  }
  const why = describeModeSupport(shown)
  const mark = shown.object && !volume.isBlock && markDecidingStep(`allows ${what}s`)
  return { label: mode, result: 'match', reason: `${what}; ${why}`, ...place, ...mark }
}

function describeModeSupport(shown: ShownMount): string {
  if (shown.facts.volume.isBlock) return 'the modes do not matter for raw block volumes'
  return shown.object ? `supported by the driver${formatDefaultSuffix(shown, FIELD)}` : 'supported without a CSIDriver'
}

/** What happens before the volume is mounted for the pod: attaching and staging. */
export function buildAttachAndStageSteps(shown: ShownMounted): StepDraft[] {
  const { attachment, stage } = shown.mounted
  return [
    {
      label: 'attach',
      result: attachment.volumeAttachment ? 'match' : 'not-reached',
      reason: formatAttach(attachment, shown),
      ...locateDriverField(shown, 'attachRequired'),
      ...(attachment.volumeAttachment && { steps: [controllerStep(attachment.controllerPublish, shown)] }),
    },
    {
      label: 'NodeStageVolume',
      result: resultOf(stage),
      reason: shown.facts.volume.inline ? 'inline volumes are not staged' : formatStage(stage),
      ...placeOrDriverPlace(shown, shown.facts.volume.at),
    },
  ]
}

function formatAttach({ why }: Attachment, shown: ShownMounted): string {
  switch (why) {
    case 'inline':
      return 'inline volumes are never attached, regardless of attachRequired'
    case 'no-driver':
      return 'without a CSIDriver, Kubernetes creates a VolumeAttachment, and the kubelet waits for the external-attacher'
    case 'required':
      return `attachRequired is true${formatDefaultSuffix(shown, 'attachRequired')}: Kubernetes creates a VolumeAttachment, and the kubelet waits for the external-attacher`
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
