import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { readLabelSelector } from '../objects/selectors.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import { groupOfApiVersion } from './pod-places.ts'
import { readStructs } from './read-route.ts'
import type { Route } from './workload.ts'

type ReadTargets = (reader: StructReader, namespace: string) => Pick<Route, 'caller' | 'backends'> | undefined

const webhooks: ReadTargets = reader =>
  calledByApiServer(readStructs(reader, 'webhooks').map(webhook => webhook.struct('clientConfig')))
const conversion: ReadTargets = reader => {
  const client = reader.struct('spec')?.struct('conversion')?.struct('webhook')?.struct('clientConfig')
  // With only one version, there is nothing to convert.
  return client && readStructs(reader.struct('spec'), 'versions').length > 1 ? calledByApiServer([client]) : undefined
}
/** Only its namespace matters, because the operator starts its pods there. */
const prometheus: ReadTargets = () => ({ caller: 'prometheus', backends: [] })

const READERS: Partial<Record<string, ReadTargets>> = {
  'admissionregistration.k8s.io ValidatingWebhookConfiguration': webhooks,
  'admissionregistration.k8s.io MutatingWebhookConfiguration': webhooks,
  'apiextensions.k8s.io CustomResourceDefinition': conversion,
  'apiregistration.k8s.io APIService': reader => calledByApiServer([reader.struct('spec')]),
  'monitoring.coreos.com ServiceMonitor': monitor('endpoints', 'services'),
  'monitoring.coreos.com PodMonitor': monitor('podMetricsEndpoints', 'pods'),
  'monitoring.coreos.com Prometheus': prometheus,
  'monitoring.coreos.com PrometheusAgent': prometheus,
}

/**
 * Reads a webhook, APIService, monitor or Prometheus as a route from kube-apiserver or Prometheus to pods; undefined
 * for other objects.
 */
export function readCallerRoute(object: KubernetesObject): Route | undefined {
  const { kind = '', apiVersion = '' } = object
  const read = READERS[`${groupOfApiVersion(apiVersion)} ${kind}`]
  if (!read) return undefined
  const reader = createReader(object.root, object.path)
  const { name, namespace: written, incomplete } = readObjectMeta(reader)
  const namespace = written || 'default'
  const routeTargets = read(reader, namespace)
  return routeTargets && { object, kind, name, namespace, incomplete, gateways: undefined, ...routeTargets }
}

/** Reads the Services that kube-apiserver calls, from fields such as a webhook's clientConfig. */
const calledByApiServer = (clients: readonly (StructReader | undefined)[]): ReturnType<ReadTargets> => ({
  caller: 'apiServer',
  backends: clients
    .flatMap(client => client?.struct('service') ?? [])
    .map(service => ({
      path: service.path,
      namespace: service.text('namespace'),
      service: service.text('name'),
      port: service.int32('port') ?? 443,
    })),
})

/** Marks a backend that is selected in all namespaces. */
export const ANY_NAMESPACE = '*'

/**
 * Creates a reader for a ServiceMonitor or PodMonitor, with one backend per endpoint and namespace. Skips endpoints
 * whose relabelings can filter or redirect the scrape.
 */
function monitor(endpointsField: string, selectedKind: 'services' | 'pods'): ReadTargets {
  return (reader, monitorNamespace) => {
    const spec = reader.struct('spec')
    const selectorReader = spec?.struct('selector')
    const namespaceSelector = spec?.struct('namespaceSelector')
    const listedNamespaces = namespaceSelector?.bool('any')
      ? [ANY_NAMESPACE]
      : (namespaceSelector?.texts('matchNames') ?? [])
    const namespaces = listedNamespaces.length > 0 ? [...new Set(listedNamespaces)] : [monitorNamespace]
    const selector = selectorReader && readLabelSelector(selectorReader)
    const backends = readStructs(spec, endpointsField).flatMap(endpoint => {
      const port = endpoint.text('port') || endpoint.int32('portNumber')
      if (!selector || port === undefined || readStructs(endpoint, 'relabelings').some(changesTargets)) return []
      return namespaces.map(namespace => ({
        path: endpoint.path,
        namespace,
        service: '',
        [selectedKind]: selector,
        port,
      }))
    })
    return { caller: 'prometheus', backends }
  }
}

const changesTargets = (relabeling: StructReader): boolean =>
  relabeling.text('targetLabel') === '__address__' || /^(?:keep|drop)/i.test(relabeling.text('action'))
