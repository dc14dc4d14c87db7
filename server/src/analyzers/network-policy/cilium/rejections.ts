/**
 * Finds policies that kube-apiserver stores but the Cilium agent rejects (pkg/policy/api/rule_validation.go in Cilium
 * 1.20).
 */
import { parseCidr } from '../../../kubernetes/cidr.ts'
import type { StructReader } from '../../../objects/struct-reader.ts'
import { PEER_LISTS } from './read-peers.ts'

/** The lists of rules in a spec. */
export const SECTIONS = [
  { key: 'ingressDeny', direction: 'Ingress', prefix: 'from', isDeny: true },
  { key: 'ingress', direction: 'Ingress', prefix: 'from', isDeny: false },
  { key: 'egressDeny', direction: 'Egress', prefix: 'to', isDeny: true },
  { key: 'egress', direction: 'Egress', prefix: 'to', isDeny: false },
] as const

/** Returns undefined for a named port. */
export const parseCiliumPort = (text: string): number | undefined => (/^\d*$/.test(text) ? Number(text) : undefined)

/** Returns the first reason why the agent rejects a spec. The whole object then has no effect. */
export function findCiliumRejection(spec: StructReader, isClusterWide: boolean): string | undefined {
  const rules = SECTIONS.flatMap(({ key, prefix }) => spec.structs(key).map(rule => ({ rule, prefix })))
  if (rules.length === 0) return 'a spec has no rules'
  if (spec.given('nodeSelector') && !isClusterWide) return 'a namespaced policy has a nodeSelector'
  if (spec.given('nodeSelector') === spec.given('endpointSelector'))
    return 'a spec needs either endpointSelector or nodeSelector'
  return rules.map(({ rule, prefix }) => rejectionOfRule(rule, prefix)).find(Boolean)
}

/** Returns why Cilium rejects a rule, if it does. `prefix` is "from" for ingress and "to" for egress. */
function rejectionOfRule(rule: StructReader, prefix: string): string | undefined {
  const has = (key: string) => rule.items(key).length > 0
  const [first, second] = Object.keys(PEER_LISTS)
    .map(name => prefix + name)
    .filter(has)
  if (second !== undefined) return `a rule has both ${first} and ${second}`
  if (has('icmps') && has('toPorts')) return 'a rule has both icmps and toPorts'
  if (rule.structs(`${prefix}CIDRSet`).some(hasStrayExcept)) return 'an except is not inside its cidr'
  return rule
    .structs('toPorts')
    .map(group => rejectionOfProxy(group, prefix === 'from'))
    .find(Boolean)
}

function hasStrayExcept(item: StructReader): boolean {
  const outer = parseCidr(item.text('cidr'))
  const excepted = item.texts('except').flatMap(text => parseCidr(text) ?? [])
  return (
    !!outer &&
    excepted.some(
      exception => exception.family !== outer.family || exception.first < outer.first || exception.last > outer.last,
    )
  )
}

/** Returns why the agent rejects the layer 7 rules in an item of toPorts, if it does. */
function rejectionOfProxy(group: StructReader, isIngress: boolean): string | undefined {
  const [hasHttp, hasDns] = ['http', 'dns'].map(key => (group.struct('rules')?.items(key).length ?? 0) > 0)
  const ports = group.structs('ports')
  if (hasDns && isIngress) return 'an ingress rule has dns rules'
  if (hasDns && ports.length === 0) return 'dns rules have no port'
  if (hasDns && ports.some(port => (port.int32('endPort') ?? 0) > (parseCiliumPort(port.text('port')) ?? Infinity)))
    return 'dns rules have a range of ports'
  if (hasHttp && ports.some(port => port.text('protocol').toUpperCase() !== 'TCP'))
    return 'http rules have a port without "protocol: TCP"'
  if ((hasHttp || hasDns) && ports.some(port => parseCiliumPort(port.text('port')) === 0))
    return 'layer 7 rules have port 0'
  return undefined
}
