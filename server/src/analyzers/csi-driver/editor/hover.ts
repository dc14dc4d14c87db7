import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { formatMinor, type Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { schemaAt, schemaInVersion } from '../../../objects/schema-terms.ts'
import type { Spot } from '../../../yaml/spot.ts'
import type { CheckContext } from '../../contract/context.ts'
import { formatShortList, quoteIfNeeded, unquoted } from '../../shared/quoting.ts'
import { formatFieldDocs } from '../../shared/schema-docs.ts'
import { listDriverEffects } from '../analysis/effects.ts'
import { createDriverContext, findDriverPlugins } from '../evaluate/cluster/driver-context.ts'
import { readDriverName, readDriverWithDefaults } from '../model/driver-of.ts'
import { driverSchema } from '../model/schema.ts'
import { tokenLifetimeSeconds } from '../model/served.ts'
import { isImmutableDriverField } from '../validate/validate-changes.ts'

/** What hover shows in addition to the field's description in the schema. */
export function csiDriverHover(
  object: KubernetesObject,
  { path, part }: Omit<Spot, 'span'>,
  context: CheckContext,
): string | undefined {
  const relativePath = path.slice(object.path.length)
  if (WHOLE.has(relativePath.join('.'))) return driverHover(object, context)
  const [spec, field, index, inner] = relativePath
  if (spec !== 'spec' || typeof field !== 'string') return undefined
  if (field === 'tokenRequests' && typeof index === 'number') return tokenHover(object, index, inner, context)
  // Enum values get their hover from the schema.
  if (index !== undefined || (part === 'value' && field === 'fsGroupPolicy')) return undefined
  return fieldHover(object, field, context)
}

const WHOLE: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata', 'metadata.name', 'spec'])

/** What the whole CSIDriver does. */
function driverHover(object: KubernetesObject, context: CheckContext): string {
  const resolvedDriver = readDriverWithDefaults(object, context)
  const { name } = resolvedDriver.driver.metadata
  const title = `**CSIDriver${name === '' ? '' : ` ${escapeMarkdown(quoteIfNeeded(name))}`}**`
  const effects = listDriverEffects(resolvedDriver, context.version).map(({ words }) => `- ${escapeMarkdown(words)}`)
  const incompleteNote = object.document.template
    ? 'A template may add or change fields'
    : 'Part of this CSIDriver cannot be read'
  return joinParagraphs(
    title,
    effects.join('\n'),
    escapeMarkdown(formatDriverUsage(object, context)),
    resolvedDriver.driver.incomplete
      ? `${incompleteNote}. This summary covers only the fields that could be read.`
      : '',
  )
}

function fieldHover(object: KubernetesObject, field: string, context: CheckContext): string | undefined {
  const { version } = context
  const schema = schemaAt(schemaInVersion(driverSchema, version), ['spec', field])
  if (!schema) return undefined
  const resolvedDriver = readDriverWithDefaults(object, context)
  const effect = listDriverEffects(resolvedDriver, version).find(({ fields }) => fields.includes(field))
  const isCleared = resolvedDriver.cleared.has(field) && resolvedDriver.driver.given.has(field)
  return joinParagraphs(
    formatFieldDocs(field, schema),
    isCleared ? `kube-apiserver ${formatMinor(version)} drops this field, because its feature gate is off.` : '',
    effect && !isCleared ? `Here: ${escapeMarkdown(effect.words)}` : '',
    formatChange(field, version),
  )
}

/** Returns advice on changing an immutable field. The schema's description already says that the field is immutable. */
const formatChange = (field: string, version: Minor): string =>
  isImmutableDriverField(field, version) ? 'To change it, delete and recreate the object.' : ''

function tokenHover(
  object: KubernetesObject,
  index: number,
  field: string | number | undefined,
  context: CheckContext,
): string | undefined {
  const { driver, stored } = readDriverWithDefaults(object, context)
  const request = driver.tokenRequests[index]
  if (!request || request.incomplete) return undefined
  const { audience = '' } = request
  const who = audience === '' ? 'the API server' : inlineCode(audience)
  const seconds = tokenLifetimeSeconds(request)
  const way = stored.serviceAccountTokenInSecrets === true ? 'secrets' : 'volume_context'
  const schema =
    typeof field === 'string'
      ? schemaAt(schemaInVersion(driverSchema, context.version), ['spec', 'tokenRequests', 0, field])
      : undefined
  return joinParagraphs(
    schema && formatFieldDocs(String(field), schema),
    `A token for ${who}, valid for ${seconds} seconds (${minutes(seconds)}), passed in ${inlineCode(way)}: ${inlineCode(`{"${audience}": {"token": …, "expirationTimestamp": …}}`)}`,
  )
}

/** "1 hour", "10 minutes", "90 minutes" */
function minutes(seconds: number): string {
  const hours = seconds / 3600
  return Number.isInteger(hours) ? counted(hours, 'hour') : counted(Math.round(seconds / 60), 'minute')
}

const counted = (count: number, unit: string): string => `${count} ${unit}${count === 1 ? '' : 's'}`

/** "In these files: run by DaemonSet vault-csi-node; used by Pod shop/web." "" if nothing is known. */
function formatDriverUsage(object: KubernetesObject, { deployed }: CheckContext): string {
  const clusterContext = deployed?.().memo(createDriverContext)
  if (!clusterContext) return ''
  const pluginTitles = findDriverPlugins(object, clusterContext).map(
    ({ workload }) => `${workload.kind} ${workload.name}`,
  )
  const consumerTitles = (clusterContext.uses.get(readDriverName(object)) ?? []).map(({ title }) => title)
  const parts = [
    ...(pluginTitles.length > 0 ? [`run by ${formatShortList([...new Set(pluginTitles)], unquoted)}`] : []),
    ...(consumerTitles.length > 0 ? [`used by ${formatShortList([...new Set(consumerTitles)], unquoted)}`] : []),
  ]
  return parts.length > 0 ? `In these files: ${parts.join('; ')}.` : ''
}
