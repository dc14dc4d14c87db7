import { formatMinor } from '../../../../kubernetes/version.ts'
import { atEntry } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../explanation.ts'
import { quoteIfNeeded as format } from '../../../quoting.ts'
import { buildAttachAndStageSteps, buildLifecycleStep } from './around-steps.ts'
import { buildFsGroupStep, buildRepublishStep, buildSeLinuxStep, buildTokenStep } from './file-steps.ts'
import { buildPublishStep } from './publish-step.ts'
import { formatMountSource, locateDriverField, markDecidingStep, type ShownMount } from './shown-mount.ts'
import { ignoresFsGroup } from './verdict.ts'

/**
 * Builds the trace from admitting the CSIDriver to mounting the volume. Steps that explain missing tokens or an ignored
 * fsGroup move to the front. Skipped steps are "not-reached", because "no-match" would make a correct setting look like
 * a mistake.
 */
export function buildMountTrace(shown: ShownMount): StepDraft[] {
  const { preview } = shown
  const head = apiServerStep(shown)
  if (!preview) return [head, ...versionStep(shown)]
  const lifecycle = buildLifecycleStep(shown, preview)
  if (!preview.mounted) return [head, lifecycle, ...versionStep(shown)]
  const mounted = { ...shown, mounted: preview.mounted }
  const [tokens, fsGroup] = [buildTokenStep(mounted), buildFsGroupStep(mounted)]
  const missing = [
    ...(shown.taken.dropped.includes('spec.serviceAccountTokenInSecrets') ? [head] : []),
    ...(tokens.result === 'match' ? [] : [tokens]),
    ...(ignoresFsGroup(shown, preview.mounted) ? [fsGroup] : []),
  ]
  const steps = [
    head,
    lifecycle,
    ...buildAttachAndStageSteps(mounted),
    buildPublishStep(mounted),
    tokens,
    fsGroup,
    buildSeLinuxStep(mounted),
  ]
  return [...new Set([...missing, ...steps]), buildRepublishStep(mounted), ...versionStep(shown)]
}

/** Returns a step that lists the results by API server and kubelet version, or [] if all versions agree. */
function versionStep({ object, facts, table }: ShownMount): StepDraft[] {
  if (table.length === 0) return []
  const at = atEntry(object?.path ?? [])
  const { apiserver, kubelet } = facts.versions
  return [
    {
      label: 'versions',
      result: 'not-reached',
      reason: 'the answer depends on the versions of API server and kubelet',
      at,
      steps: table.map(row => ({
        label: `API server ${row.apiserver}, kubelet ${row.kubelet}`,
        result:
          includesVersion(row.apiserver, apiserver) && includesVersion(row.kubelet, kubelet) ? 'match' : 'not-reached',
        reason: row.says,
        at,
      })),
    },
  ]
}

/** "1.33-1.35" contains 34. */
function includesVersion(range: string, minor: number): boolean {
  const [from = 0, to = from] = range.split('-').map(text => Number(text.slice(2)))
  return from <= minor && minor <= to
}

/** What the API server does with the CSIDriver. */
function apiServerStep(shown: ShownMount): StepDraft {
  const { object, facts, taken } = shown
  const label = `kube-apiserver ${formatMinor(facts.versions.apiserver)}`
  if (!object) {
    const name = format(facts.volume.driver)
    const reason = `no CSIDriver named ${name} in ${formatMountSource(shown)}; Kubernetes uses its defaults`
    return { label, result: 'not-reached', reason, at: atEntry([]) }
  }
  const place = { at: atEntry(object.path), object }
  if (!taken.accepted) {
    return { label, result: 'no-match', reason: `rejects the CSIDriver: ${taken.errors.join('; ')}`, ...place }
  }
  const parts = [
    ...taken.dropped.map((path): StepDraft => {
      const field = path.slice(path.indexOf('.') + 1)
      return {
        label: path,
        result: 'no-match',
        reason: 'dropped',
        ...locateDriverField(shown, field),
        ...markDecidingStep(`dropped by ${label}`),
      }
    }),
    ...taken.warnings.map(
      (warning): StepDraft => ({ label: 'warning', result: 'no-match', reason: warning, ...place }),
    ),
  ]
  const reason = taken.dropped.length > 0 ? 'accepts the CSIDriver without some fields' : 'accepts the CSIDriver'
  return { label, result: 'match', reason, ...place, ...(parts.length > 0 && { steps: parts }) }
}
