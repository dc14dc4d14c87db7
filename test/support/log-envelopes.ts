/** The forms in which log services export audit events. */

import { gzipSync } from 'node:zlib'

export interface SampleEvent {
  kind: string
  apiVersion: string
  level: string
  auditID: string
  stage: string
  requestURI: string
  verb: string
  user: { username: string; groups: string[] }
  objectRef: { resource: string; namespace: string; name?: string; apiGroup?: string; apiVersion: string }
  responseStatus: { code: number }
  requestReceivedTimestamp: string
  stageTimestamp: string
  annotations: Record<string, string>
}

type Events = readonly SampleEvent[]

const compact = (value: unknown) => JSON.stringify(value)
const indented = (value: unknown) => JSON.stringify(value, null, 2)
const lines = (values: readonly unknown[]) => values.map(value => `${compact(value)}\n`).join('')

const AZURE_ID = '/subscriptions/1/resourcegroups/shop/providers/microsoft.containerservice/managedclusters/shop'
const OTHER_STREAM = 'level=info msg="mapping {loaded}"'

const toAzureRecord = (log: string) => ({
  category: 'kube-audit',
  resourceId: AZURE_ID.toUpperCase(),
  properties: { log },
})

const toBatch = (messageType: string, messages: readonly string[]) =>
  gzipSync(
    compact({ messageType, logGroup: '/aws/eks/shop/cluster', logEvents: messages.map(message => ({ message })) }),
  )

const toAksRow = (event: SampleEvent, spell: (value: object) => unknown) => ({
  ...{ Level: event.level, AuditId: event.auditID, Stage: event.stage, RequestUri: event.requestURI, Verb: event.verb },
  ...{ User: spell(event.user), ObjectRef: spell(event.objectRef), ResponseStatus: spell(event.responseStatus) },
  ...{ RequestReceivedTime: event.requestReceivedTimestamp, StageReceivedTime: event.stageTimestamp },
  ...{ Annotations: spell(event.annotations), RequestObject: 'None', _ResourceId: AZURE_ID },
})

function toGkeEntry({ objectRef, verb, auditID, ...event }: SampleEvent) {
  const { apiGroup = 'core', apiVersion, namespace, resource, name = verb === 'create' ? 'new' : '' } = objectRef
  return {
    logName: 'projects/shop/logs/cloudaudit.googleapis.com%2Factivity',
    labels: event.annotations,
    operation: { id: auditID, first: true, last: true },
    protoPayload: {
      serviceName: 'k8s.io',
      methodName: `io.k8s.${apiGroup}.${apiVersion}.${resource}.${verb}`,
      resourceName: [apiGroup, apiVersion, 'namespaces', namespace, resource, name].filter(Boolean).join('/'),
      authenticationInfo: { principalEmail: event.user.username },
      status: event.responseStatus.code === 403 ? { code: 7 } : {},
    },
    resource: { labels: { cluster_name: 'shop' } },
    timestamp: event.stageTimestamp,
  }
}

const withoutDots = (event: SampleEvent) => ({
  ...event,
  annotations: Object.fromEntries(
    Object.entries(event.annotations).map(([key, text]) => [key.replaceAll('.', '_'), text]),
  ),
})

export const toRawLog = (events: Events): string => lines(events)

export const ENVELOPES: Record<string, (events: Events) => string | Buffer> = {
  'aws logs filter-log-events': events =>
    indented({ events: [...events.map(compact), OTHER_STREAM].map(message => ({ message })), searchedLogStreams: [] }),
  'a list of messages': events => indented(events.map(compact)),
  'aws logs get-query-results': events =>
    indented({
      results: events.map(event => [{ field: '@message', value: compact(event) }]),
      statistics: { recordsMatched: events.length },
      status: 'Complete',
    }),
  Firehose: events =>
    Buffer.concat([toBatch('CONTROL_MESSAGE', ['test']), toBatch('DATA_MESSAGE', events.map(compact))]),
  'an Azure storage account': events => lines([...events.map(compact), OTHER_STREAM].map(toAzureRecord)),
  'Event Hubs': events => compact({ records: events.map(compact).map(toAzureRecord) }),
  AzureDiagnostics: events => indented(events.map(event => ({ log_s: compact(event), _ResourceId: AZURE_ID }))),
  'AKSAudit with texts': events => indented(events.map(event => toAksRow(event, compact))),
  'AKSAudit with objects': events => lines(events.map(event => toAksRow(event, value => value))),
  GKE: events => indented(events.map(toGkeEntry)),
  Loki: events =>
    compact({
      status: 'success',
      data: { result: [{ stream: {}, values: events.map(event => ['1', compact(event)]) }] },
    }),
  Elasticsearch: events =>
    compact({
      hits: {
        total: { value: events.length, relation: 'eq' },
        hits: events.map(event => ({ _source: { kubernetes: { audit: withoutDots(event) } } })),
      },
    }),
  'Fluent Bit': events => lines(events.map(event => ({ log: `12:00 stdout F ${compact(event)}\n`, stream: 'stdout' }))),
  'a shipper behind a shipper': events => lines(events.map(event => ({ message: compact({ log: compact(event) }) }))),
  'an EventList': events => compact({ kind: 'EventList', apiVersion: 'audit.k8s.io/v1', items: events }),
}

export interface SampleRequest {
  account: string
  verb: string
  resource: 'pods' | 'secrets' | 'deployments'
  name: string
  isRefused: boolean
  hour: number
}

export function createSampleEvent(
  { account, verb, resource, name, isRefused, hour }: SampleRequest,
  index = 0,
): SampleEvent {
  const isNamed = verb !== 'list' && verb !== 'create'
  const group = resource === 'deployments' ? { apiGroup: 'apps' } : undefined
  const time = new Date(Date.UTC(2026, 4, 1, hour)).toISOString()
  const reason = `RBAC: allowed by RoleBinding "web/shop" of Role "web" to ServiceAccount "${account}/shop"`
  return {
    ...{
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: 'Metadata',
      auditID: `id-${index}`,
      stage: 'ResponseComplete',
    },
    requestURI: `${group ? '/apis/apps' : '/api'}/v1/namespaces/shop/${resource}${isNamed ? `/${name}` : ''}`,
    verb,
    user: {
      username: `system:serviceaccount:shop:${account}`,
      groups: ['system:serviceaccounts', 'system:serviceaccounts:shop', 'system:authenticated'],
    },
    objectRef: { resource, namespace: 'shop', ...(isNamed && { name }), ...group, apiVersion: 'v1' },
    responseStatus: { code: isRefused ? 403 : 200 },
    ...{ requestReceivedTimestamp: time, stageTimestamp: time },
    annotations: {
      'authorization.k8s.io/decision': isRefused ? 'forbid' : 'allow',
      'authorization.k8s.io/reason': isRefused ? '' : reason,
    },
  }
}
