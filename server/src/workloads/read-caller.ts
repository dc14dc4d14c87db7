import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { readSelector } from '../objects/selectors.ts'
import { readerOf, type StructReader } from '../objects/struct-reader.ts'
import { structs } from './read-route.ts'
import { groupOf } from './read-workload.ts'
import type { Route } from './workload.ts'

type ReadTargets = (own: StructReader, namespace: string) => Pick<Route, 'caller' | 'backends'>

const webhooks: ReadTargets = own => calledByApiServer(structs(own, 'webhooks').map(one => one.struct('clientConfig')))
/** Only its namespace matters, because the operator starts its pods there. */
const prometheus: ReadTargets = () => ({ caller: 'prometheus', backends: [] })

const READERS: Partial<Record<string, ReadTargets>> = {
  'admissionregistration.k8s.io ValidatingWebhookConfiguration': webhooks,
  'admissionregistration.k8s.io MutatingWebhookConfiguration': webhooks,
  'apiregistration.k8s.io APIService': own => calledByApiServer([own.struct('spec')]),
  'monitoring.coreos.com ServiceMonitor': monitor('endpoints', 'services'),
  'monitoring.coreos.com PodMonitor': monitor('podMetricsEndpoints', 'pods'),
  'monitoring.coreos.com Prometheus': prometheus,
  'monitoring.coreos.com PrometheusAgent': prometheus,
}

/** undefined if the object makes neither kube-apiserver nor Prometheus connect to pods. */
export function readCaller(object: KubernetesObject): Route | undefined {
  const { kind = '', apiVersion = '' } = object
  const read = READERS[`${groupOf(apiVersion)} ${kind}`]
  if (!read) return undefined
  const own = readerOf(object.root, object.path)
  const { name, namespace: written, partial } = readObjectMeta(own)
  const namespace = written || 'default'
  return { object, kind, name, namespace, partial, gateways: undefined, ...read(own, namespace) }
}

const calledByApiServer = (clients: readonly (StructReader | undefined)[]): ReturnType<ReadTargets> => ({
  caller: 'apiServer',
  backends: clients
    .flatMap(client => client?.struct('service') ?? [])
    .map(one => ({
      path: one.path,
      namespace: one.text('namespace'),
      service: one.text('name'),
      port: one.int32('port') ?? 443,
    })),
})

/** Each endpoint is read for at most this many namespaces. */
const MOST_NAMESPACES = 10

/** A monitor for all namespaces is only followed in its own, because it does not name the others. */
function monitor(key: string, selected: 'services' | 'pods'): ReadTargets {
  return (own, home) => {
    const spec = own.struct('spec')
    const written = spec?.struct('selector')
    const named = spec?.struct('namespaceSelector')?.texts('matchNames') ?? []
    const namespaces = named.length > 0 ? named.slice(0, MOST_NAMESPACES) : [home]
    const selector = written && readSelector(written)
    const backends = structs(spec, key).flatMap(endpoint => {
      const port = endpoint.text('port') || endpoint.int32('portNumber')
      if (!selector || port === undefined || structs(endpoint, 'relabelings').some(changesTargets)) return []
      return namespaces.map(namespace => ({ path: endpoint.path, namespace, service: '', [selected]: selector, port }))
    })
    return { caller: 'prometheus', backends }
  }
}

const changesTargets = (relabeling: StructReader): boolean =>
  relabeling.text('targetLabel') === '__address__' || /^(?:keep|drop)/i.test(relabeling.text('action'))
