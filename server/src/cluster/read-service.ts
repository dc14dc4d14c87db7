import type { PodsEnd } from '../api/request.ts'
import { parseIp } from '../kubernetes/ip.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { readObjectMeta } from '../objects/object-meta.ts'
import { createReader } from '../objects/struct-reader.ts'
import type { Service, ServicePort } from './workload.ts'

/** undefined if it is not a core Service. */
export function readCoreService(object: KubernetesObject): Service | undefined {
  if (object.kind !== 'Service' || object.apiVersion !== 'v1') return undefined
  const reader = createReader(object.root, object.path)
  const metadata = readObjectMeta(reader)
  const spec = reader.struct('spec')
  const entries = (spec?.items('ports') ?? []).map(({ node, path }) => createReader(node, path))
  const ports = entries.map(
    (reader): ServicePort => ({
      path: reader.path,
      name: reader.text('name'),
      port: reader.int32('port') ?? 0,
      targetPort: reader.integerOrText('targetPort'),
      nodePort: reader.int32('nodePort'),
      protocol: reader.text('protocol') || 'TCP',
    }),
  )
  const addresses = [...new Set([spec?.text('clusterIP') ?? '', ...(spec?.texts('clusterIPs') ?? [])])]
  const balancers = reader.struct('status')?.struct('loadBalancer')?.items('ingress') ?? []
  const external = [
    spec?.text('loadBalancerIP') ?? '',
    ...(spec?.texts('externalIPs') ?? []),
    ...balancers.map(({ node, path }) => createReader(node, path).text('ip')),
  ]
  const type = spec?.text('type') ?? ''
  return {
    object,
    name: metadata.name,
    namespace: metadata.namespace || 'default',
    metadata,
    type,
    externalName: type === 'ExternalName' ? (spec?.text('externalName') ?? '').replace(/\.$/, '') : '',
    isHeadless: addresses.includes('None'),
    mayReplaceSource: ['NodePort', 'LoadBalancer'].includes(type) && spec?.text('externalTrafficPolicy') !== 'Local',
    selector: spec?.textMap('selector') ?? new Map(),
    ports,
    clusterIPs: addresses.flatMap(text => parseIp(text) ?? []),
    addresses: [...addresses, ...external].flatMap(text => parseIp(text) ?? []),
    incomplete: metadata.incomplete || [reader, spec, ...entries].some(reader => reader?.incomplete()),
  }
}

/**
 * Returns the Service or the replica that an `externalName` leads to, or undefined for a host. No search domain completes it, so
 * it is only in the cluster if "svc" is its third or fourth part.
 */
export function parseExternalName(externalName: string): PodsEnd | undefined {
  const [first = '', second = '', third = '', fourth] = externalName.split('.')
  if (third === 'svc') return { type: 'service', namespace: second, service: first }
  return fourth === 'svc' ? { type: 'pod', namespace: third, podName: first } : undefined
}
