/** What the envelopes of log services say about an export. Finding the events does not depend on these names. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { isRequestMapping, type JsonObject, readObjectField, readTextField } from '../model/value.ts'

export interface ExportFacts {
  /** A log service says that its query has further results, or its envelope is cut off. */
  isPartialExport: boolean
  /** The names that a log service gives to the clusters of the events. */
  clusters: Set<string>
  /** It has entries of Cloud Logging, which lack the groups, and whose audit policy is not published. */
  isFromGke: boolean
  /**
   * The number of matches that the queries report, minus that of their results. A large envelope is read in pieces, so
   * only the sum for a whole file has a meaning.
   */
  missingResults: number
}

export const createExportFacts = (): ExportFacts => ({
  isPartialExport: false,
  clusters: new Set(),
  isFromGke: false,
  missingResults: 0,
})

/** `facts` must be those of a whole file. */
export const isPartialExport = (facts: ExportFacts): boolean => facts.isPartialExport || facts.missingResults > 0

export function mergeExportFacts(facts: ExportFacts, part: ExportFacts): void {
  facts.isPartialExport ||= part.isPartialExport
  facts.isFromGke ||= part.isFromGke
  facts.missingResults += part.missingResults
  for (const cluster of part.clusters) addClusterName(facts, cluster)
}

export function addClusterName({ clusters }: ExportFacts, name: string): void {
  if (name !== '' && clusters.size < INPUT_LIMITS.auditLog.clusters) clusters.add(name)
}

/** Returns "" if this object or row of an envelope names no cluster. */
export function readClusterName(json: object): string {
  // A row of CloudWatch Logs Insights is a list of fields.
  if (!isRequestMapping(json))
    return readTextField(
      (json as unknown[]).filter(isRequestMapping).find(({ field }) => field === '@log') ?? {},
      'value',
    )
  if (isRequestMapping(json.stream)) return readTextField(json.stream, 'cluster')
  if (typeof json.logGroup === 'string') return json.logGroup
  const azureId = json.resourceId ?? json._ResourceId
  // Azure spells the same ID in upper and in lower case.
  if (typeof azureId === 'string') return azureId.toLowerCase()
  if (!isRequestMapping(json.resource)) return ''
  const labels = readObjectField(json.resource, 'labels')
  const names = ['project_id', 'location', 'cluster_name'].map(key => readTextField(labels, key))
  return labels.cluster_name ? names.filter(Boolean).join('/') : ''
}

const PAGE_TOKENS = ['NextToken', 'nextToken', 'nextPageToken']

/** Notes whether the outermost object of an envelope lacks results. */
export function noteMissingResults(facts: ExportFacts, envelope: JsonObject): void {
  // CloudWatch Logs Insights
  const { recordsMatched } = readObjectField(envelope, 'statistics')
  const isUnfinished = recordsMatched !== undefined && (envelope.status ?? 'Complete') !== 'Complete'
  // Elasticsearch stops counting at 10,000, and then has the relation "gte".
  const { total, hits } = readObjectField(envelope, 'hits')
  const { value = total, relation } = isRequestMapping(total) ? total : {}
  facts.missingResults += toNumber(recordsMatched) + toNumber(value) - lengthOf(envelope.results) - lengthOf(hits)
  const hasFailed = envelope.timed_out === true || toNumber(readObjectField(envelope, '_shards').failed) > 0
  facts.isPartialExport ||=
    isUnfinished || hasFailed || relation === 'gte' || PAGE_TOKENS.some(key => Boolean(envelope[key]))
}

const toNumber = (value: unknown): number => (typeof value === 'number' ? value : 0)

const lengthOf = (value: unknown): number => (Array.isArray(value) ? value.length : 0)

/** The keys that identify a record or a response of each service. */
const SERVICE_KEYS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  CloudWatch: [['events'], ['logStreamName'], ['logEvents'], ['results']],
  Azure: [['records'], ['category', 'resourceId'], ['_ResourceId']],
  'Cloud Logging': [['logName'], ['entries']],
  Elasticsearch: [['hits'], ['_source']],
  Loki: [
    ['status', 'data'],
    ['line', 'timestamp'],
  ],
  Vector: [['message', 'source_type']],
  'Fluent Bit': [['log', 'stream']],
}

const KEY_SETS = Object.values(SERVICE_KEYS).flat()

/** Such a record can be without an event and still be intact, because a service also exports other streams. */
export const isOfLogService = (json: JsonObject): boolean =>
  json.kind === 'EventList' || KEY_SETS.some(keys => keys.every(key => key in json))
