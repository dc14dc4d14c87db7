import type { Mount } from '../../../api/request.ts'
import { podStorage } from '../../../cluster/read-pod-storage.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import type { CheckContext } from '../../context.ts'
import type { Editing, Hint, Outline } from '../../editing.ts'
import type { ExplanationDraft } from '../../explanation.ts'
import { formatShortList, identity, joined, quoteIfNeeded } from '../../quoting.ts'
import { type DriverOf, driverName, driverOf } from '../driver-of.ts'
import { resolveMount } from '../explain/resolve.ts'
import { fieldPath } from '../model.ts'
import { lifetimeOf } from '../served.ts'
import { hover } from './hover.ts'
import { TEMPLATES } from './templates.ts'
import { values } from './values.ts'

/** The initial content of new fields, by schema path. The lines are inserted below the key. */
const SNIPPETS: Editing['snippets'] = {
  'spec.tokenRequests': `- audience: \${1:vault}`,
  'spec.volumeLifecycleModes': `- \${1|Persistent,Ephemeral|}`,
}

/** What an editor offers in a CSIDriver. */
export const editing: Partial<Editing> = {
  summary,
  forms: ['mount'],
  hover,
  outline,
  values,
  snippets: SNIPPETS,
  templates: TEMPLATES,
  examples,
  answer,
  hints,
}

/** For the end of a line: "tokens in secrets · pod info · not attached", "not mounted · mode Ephemeral". */
function answer(explanation: ExplanationDraft): string {
  if (explanation.kind !== 'csi-driver') return explanation.verdict()
  const { outcome, verdict } = explanation
  if (outcome.unresolved) return verdict()
  if (outcome.published !== true) {
    const why = outcome.lifecycleMode === undefined ? 'the CSIDriver is rejected' : `mode ${outcome.lifecycleMode}`
    return `not mounted · ${why}`
  }
  const holdsTokens = (map: unknown): boolean => Object.values(map as object).some(value => typeof value === 'object')
  const tokens = holdsTokens(outcome.secrets)
    ? 'tokens in secrets'
    : holdsTokens(outcome.volumeContext)
      ? 'tokens in volume_context'
      : 'no tokens'
  const { volumeAttachment } = outcome.attach as { volumeAttachment: boolean }
  return `${tokens} · ${volumeAttachment ? 'attached' : 'not attached'} · ${outcome.lifecycleMode}`
}

const MAX = 5
/** The maximum number of workloads that are searched. */
const MAX_WORKLOADS = 200

/** Mounts of volumes in the files that belong to this driver. */
function examples(object: KubernetesObject, context: CheckContext): Mount[] {
  const name = driverName(object)
  const found: Mount[] = []
  const cluster = context.deployed?.().cluster
  for (const workload of cluster?.workloads.slice(0, MAX_WORKLOADS) ?? []) {
    for (const volume of podStorage(workload).volumes) {
      if (volume.source === 'other' || !cluster) continue
      const mount: Mount = {
        pod: { namespace: workload.namespace, name: workload.name },
        volume: { name: volume.name },
      }
      const facts = resolveMount(mount, { ...context, cluster })
      if ('volume' in facts && facts.volume.driver === name) found.push(mount)
      if (found.length === MAX) return found
    }
  }
  return found
}

/** The search for mounts ends early in large projects, so the list may be incomplete. */
function summary(object: KubernetesObject, context: CheckContext): string | undefined {
  const mounts = examples(object, context)
  const isAll = mounts.length < MAX && (context.deployed?.().cluster.workloads.length ?? 0) <= MAX_WORKLOADS
  const names = joined([...new Set(mounts.map(({ pod }) => pod.name))], 'and')
  if (mounts.length > 0) return `Used by ${isAll ? '' : 'workloads such as '}${names}`
  const { driver, stored } = driverOf(object, context)
  return driver.incomplete ? undefined : `For ${joined(stored.volumeLifecycleModes, 'and')} volumes`
}

/** How tokens are passed, what an empty audience means, and which fields are dropped. */
function hints(object: KubernetesObject, context: CheckContext): Hint[] {
  const { driver, stored, cleared } = driverOf(object, context)
  const { tokenRequests, incomplete } = driver
  const inSecrets = stored.serviceAccountTokenInSecrets === true
  const way = inSecrets ? 'in secrets' : 'in volume_context'
  const tooltip = inSecrets ? 'Kubelets before 1.35 pass the tokens in volume_context.' : undefined
  const isKnown = tokenRequests.length > 0 && (!incomplete || driver.given.has('serviceAccountTokenInSecrets'))
  return [
    ...(isKnown ? [{ at: atKey(fieldPath(driver, 'tokenRequests')), label: way, ...(tooltip && { tooltip }) }] : []),
    ...tokenRequests
      .filter(({ audience, incomplete: open }) => audience === '' || (audience === undefined && !open))
      .map(({ audience, path }) => ({
        at: audience === '' ? atValue([...path, 'audience']) : atEntry(path),
        label: 'the API server',
      })),
    ...[...cleared]
      .filter(field => driver.given.has(field))
      .map(field => ({
        at: atKey(fieldPath(driver, field)),
        label: 'dropped',
        tooltip: 'The API server removes this field.',
      })),
  ]
}

/** The fields that are set, each with its value: "tokenRequests" (vault, sts · in secrets). */
function outline(object: KubernetesObject, context: CheckContext): Outline[] {
  const found = driverOf(object, context)
  return [...found.driver.given].map((field): Outline => {
    const path = fieldPath(found.driver, field)
    const detail = detailOf(field, found)
    return {
      name: field,
      ...(detail !== undefined && { detail }),
      at: atEntry(path),
      selection: atKey(path),
      children: field === 'tokenRequests' ? requestsOf(found) : [],
    }
  })
}

function detailOf(field: string, { driver, stored }: DriverOf): string | undefined {
  if (field === 'tokenRequests')
    return stored.serviceAccountTokenInSecrets === true ? 'in secrets' : 'in volume_context'
  if (field === 'volumeLifecycleModes') return formatShortList(driver.volumeLifecycleModes, identity)
  const value = (driver as unknown as Record<string, unknown>)[field]
  return value === undefined ? undefined : quoteIfNeeded(String(value))
}

const requestsOf = ({ driver }: DriverOf): Outline[] =>
  driver.tokenRequests.map(request => ({
    name:
      request.audience === undefined || request.audience === '' ? 'the API server' : quoteIfNeeded(request.audience),
    detail: `${lifetimeOf(request)} seconds`,
    at: atEntry(request.path),
    selection: atEntry(request.path),
    children: [],
  }))
