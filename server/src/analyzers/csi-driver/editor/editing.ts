import type { PublishValue } from '../../../api/explanation.ts'
import type { Mount } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { readPodStorage } from '../../../cluster/read-pod-storage.ts'
import { NEWEST } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { createSampleMount, isDriverName } from '../../../request/mount.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import type { CheckContext } from '../../context.ts'
import type { Editing, Hint, Outline } from '../../editing.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { formatShortList, joinShortList, quoteIfNeeded, unquoted } from '../../quoting.ts'
import { type DriverOf, readDriverName, readDriverWithDefaults } from '../driver-of.ts'
import { resolveMount } from '../explain/resolve.ts'
import { driverFieldPath } from '../model.ts'
import { tokenLifetimeSeconds } from '../served.ts'
import { csiDriverHover } from './hover.ts'
import { TEMPLATES } from './templates.ts'
import { suggestDriverValues } from './values.ts'

/** The initial content of new fields, by schema path. The lines are inserted below the key. */
const SNIPPETS: Readonly<Record<string, string>> = {
  'spec.tokenRequests': `- audience: \${1:vault}`,
  'spec.volumeLifecycleModes': `- \${1|Persistent,Ephemeral|}`,
}

/** What an editor offers in a CSIDriver. */
export const editing: Partial<Editing> = {
  summary,
  forms: ['mount'],
  hover: csiDriverHover,
  outline,
  values: suggestDriverValues,
  snippets: () => SNIPPETS,
  templates: TEMPLATES,
  examples,
  answer,
  hints,
}

/**
 * Formats the result that is shown at the end of a line: "tokens in secrets · not attached · Ephemeral", "not mounted ·
 * mode Ephemeral".
 */
function answer(explanation: ExplanationDraft): string {
  if (explanation.kind !== 'csi-driver') return explanation.reason().text
  const { outcome, reason } = explanation
  const { published, apiServer, lifecycleMode, attach, secrets, volumeContext } = outcome
  if (!apiServer) return reason().text
  if (published === 'depends') return `depends on ${outcome.dependsOn.join(', ')}`
  if (!published) return `not mounted · ${lifecycleMode ? `mode ${lifecycleMode}` : 'the CSIDriver is rejected'}`
  const tokens = describeTokenLocation(secrets, volumeContext)
  return `${tokens} · ${attach?.volumeAttachment ? 'attached' : 'not attached'} · ${lifecycleMode}`
}

function describeTokenLocation(
  secrets?: Record<string, PublishValue>,
  volumeContext?: Record<string, PublishValue>,
): string {
  if (hasTokens(secrets)) return 'tokens in secrets'
  return hasTokens(volumeContext) ? 'tokens in volume_context' : 'no tokens'
}

const hasTokens = (values: Record<string, PublishValue> = {}): boolean =>
  Object.values(values).some(value => typeof value === 'object')

/**
 * Groups all CSI mounts in the files by driver. A volume's driver does not depend on the Kubernetes version, so
 * `cluster.memo` can cache the result.
 */
function mountsByDriver(cluster: ManifestCluster) {
  const driverMounts = cluster.workloads.flatMap(workload =>
    readPodStorage(workload).volumes.flatMap(({ source, name }) => {
      if (source === 'other') return []
      const mount: Mount = { pod: { namespace: workload.namespace, name: workload.name }, volume: { name } }
      const facts = resolveMount(mount, { cluster, version: NEWEST, gates: {} })
      return 'volume' in facts ? [{ driver: facts.volume.driver, mount }] : []
    }),
  )
  return groupBy(driverMounts, ({ driver }) => driver)
}

const mountsOf = (object: KubernetesObject, { deployed }: CheckContext): Mount[] =>
  (deployed?.().cluster.memo(mountsByDriver).get(readDriverName(object)) ?? []).map(({ mount }) => mount)

/** Lists the mounts of the driver's volumes in the files, or else that of a sample pod. */
function examples(object: KubernetesObject, context: CheckContext): Mount[] {
  const mounts = mountsOf(object, context)
  if (mounts.length > 0) return mounts.slice(0, DISPLAY_LIMITS.items)
  const name = readDriverName(object)
  return isDriverName(name) ? [createSampleMount(name)] : []
}

function summary(object: KubernetesObject, context: CheckContext): string | undefined {
  const names = [...new Set(mountsOf(object, context).map(({ pod }) => pod.name))]
  return names.length > 0 ? `Used by ${joinShortList(names, 'and')}` : undefined
}

/** Returns inlay hints for empty audiences and for fields that kube-apiserver drops. */
function hints(object: KubernetesObject, context: CheckContext): Hint[] {
  const { driver, cleared: droppedFields } = readDriverWithDefaults(object, context)
  return [
    ...driver.tokenRequests
      .filter(({ audience, incomplete: isIncomplete }) => audience === '' || (audience === undefined && !isIncomplete))
      .map(({ audience, path }) => ({
        at: audience === '' ? atValue([...path, 'audience']) : atEntry(path),
        label: 'the API server',
      })),
    ...[...droppedFields]
      .filter(field => driver.given.has(field))
      .map(field => ({
        at: atKey(driverFieldPath(driver, field)),
        label: 'dropped',
        tooltip: 'The API server removes this field.',
      })),
  ]
}

/** Builds the outline: each spec field that is set, with a summary of its value. */
function outline(object: KubernetesObject, context: CheckContext): Outline[] {
  const resolvedDriver = readDriverWithDefaults(object, context)
  return [...resolvedDriver.driver.given].map((field): Outline => {
    const path = driverFieldPath(resolvedDriver.driver, field)
    const detail = detailOf(field, resolvedDriver)
    return {
      name: field,
      ...(detail !== undefined && { detail }),
      at: atEntry(path),
      selection: atKey(path),
      children: field === 'tokenRequests' ? requestsOf(resolvedDriver) : [],
    }
  })
}

function detailOf(field: string, { driver, stored }: DriverOf): string | undefined {
  if (field === 'tokenRequests')
    return stored.serviceAccountTokenInSecrets === true ? 'in secrets' : 'in volume_context'
  if (field === 'volumeLifecycleModes') return formatShortList(driver.volumeLifecycleModes, unquoted)
  const value = (driver as unknown as Record<string, unknown>)[field]
  return value === undefined ? undefined : quoteIfNeeded(String(value))
}

const requestsOf = ({ driver }: DriverOf): Outline[] =>
  driver.tokenRequests.map(request => ({
    name:
      request.audience === undefined || request.audience === '' ? 'the API server' : quoteIfNeeded(request.audience),
    detail: `${tokenLifetimeSeconds(request)} seconds`,
    at: atEntry(request.path),
    selection: atEntry(request.path),
    children: [],
  }))
