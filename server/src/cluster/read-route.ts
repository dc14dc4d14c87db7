import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { createReader, type StructReader } from '../objects/struct-reader.ts'
import type { Backend, Route } from './workload.ts'

const GATEWAY_GROUP = 'gateway.networking.k8s.io'
const OPENSHIFT_ROUTE_VERSION = 'route.openshift.io/v1'
const GATEWAY_KINDS = ['Gateway', 'HTTPRoute', 'GRPCRoute', 'TLSRoute', 'TCPRoute']

/** How each version of Ingress specifies its backends. */
const INGRESS_VERSIONS: Readonly<Record<string, IngressReader>> = {
  'networking.k8s.io/v1': { defaultKey: 'defaultBackend', read: backendOfIngress },
  'networking.k8s.io/v1beta1': { defaultKey: 'backend', read: backendOfBeta },
  'extensions/v1beta1': { defaultKey: 'backend', read: backendOfBeta },
}

interface IngressReader {
  defaultKey: string
  read(backend: StructReader): NamedBackend | undefined
}

/** A backend in the namespace of the route. */
type NamedBackend = Pick<Backend, 'service' | 'port' | 'path'>

/** undefined if it is not an Ingress, a Gateway API route or an OpenShift Route. A Gateway is a route without backends. */
export function readRoute(object: KubernetesObject): Route | undefined {
  const { kind = '', apiVersion = '' } = object
  const ingress =
    kind === 'Ingress' && Object.hasOwn(INGRESS_VERSIONS, apiVersion) ? INGRESS_VERSIONS[apiVersion] : undefined
  const isGatewayRoute = GATEWAY_KINDS.includes(kind) && apiVersion.startsWith(`${GATEWAY_GROUP}/`)
  const isOpenShiftRoute = kind === 'Route' && apiVersion === OPENSHIFT_ROUTE_VERSION
  if (!ingress && !isGatewayRoute && !isOpenShiftRoute) return undefined
  const reader = createReader(object.root, object.path)
  const { name, namespace: writtenNamespace, incomplete } = readObjectMeta(reader)
  const namespace = writtenNamespace || 'default'
  const spec = reader.struct('spec')
  const className =
    spec?.text(ingress ? 'ingressClassName' : 'gatewayClassName') ||
    reader.struct('metadata')?.struct('annotations')?.text('kubernetes.io/ingress.class')
  const route = {
    object,
    kind,
    name,
    namespace,
    incomplete,
    caller: 'controller' as const,
    ...(className === 'cilium' && { isOfCilium: true }),
  }
  if (!spec) return { ...route, gateways: [], backends: [] }
  if (isOpenShiftRoute) return { ...route, gateways: undefined, backends: openShiftBackends(spec, namespace) }
  return ingress
    ? { ...route, gateways: undefined, backends: ingressBackends(spec, ingress, namespace) }
    : { ...route, gateways: gatewaysOf(spec, namespace), backends: gatewayBackends(spec, namespace) }
}

function ingressBackends(spec: StructReader, { defaultKey, read }: IngressReader, namespace: string): Backend[] {
  const paths = readStructs(spec, 'rules').flatMap(rule => readStructs(rule.struct('http'), 'paths'))
  const backends = [spec.struct(defaultKey), ...paths.map(path => path.struct('backend'))]
  return backends.flatMap(backend => {
    const named = backend && read(backend)
    return named ? [{ ...named, namespace }] : []
  })
}

function backendOfIngress(backend: StructReader): NamedBackend | undefined {
  const service = backend.struct('service')
  const port = service?.struct('port')
  const number = port?.int32('number') ?? port?.optionalText('name')
  return service && { service: service.text('name'), port: number, path: service.path }
}

function backendOfBeta(backend: StructReader): NamedBackend {
  return { service: backend.text('serviceName'), port: backend.integerOrText('servicePort'), path: backend.path }
}

/** In targetPort, a number is a port of the pods, but a name is a port of the Service. Weight 0 gets no requests. */
function openShiftBackends(spec: StructReader, namespace: string): Backend[] {
  const targetPort = spec.struct('port')?.integerOrText('targetPort')
  const ports = typeof targetPort === 'number' ? { port: undefined, targetPort } : { port: targetPort }
  return [spec.struct('to'), ...readStructs(spec, 'alternateBackends')].flatMap(reference => {
    if (!reference || (reference.text('kind') || 'Service') !== 'Service' || reference.int32('weight') === 0) return []
    return [{ ...ports, namespace, service: reference.text('name'), path: reference.path }]
  })
}

function gatewayBackends(spec: StructReader, namespace: string): Backend[] {
  const references = readStructs(spec, 'rules').flatMap(rule => readStructs(rule, 'backendRefs'))
  return references.flatMap(reference => {
    if ((reference.text('kind') || 'Service') !== 'Service' || reference.text('group') !== '') return []
    const place = { namespace: reference.text('namespace') || namespace, service: reference.text('name') }
    return [{ ...place, port: reference.int32('port'), path: reference.path }]
  })
}

/** The namespaces of the Gateways of a route. The parent of a mesh route is a Service. */
const gatewaysOf = (spec: StructReader, namespace: string): string[] =>
  readStructs(spec, 'parentRefs').flatMap(parent =>
    parent.text('kind') === 'Service' ? [] : [parent.text('namespace') || namespace],
  )

export const readStructs = (reader: StructReader | undefined, key: string): StructReader[] =>
  (reader?.items(key) ?? []).map(({ node, path }) => createReader(node, path))
