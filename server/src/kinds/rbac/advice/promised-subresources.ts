import type { PolicyRule } from '../model.ts'

/** A subresource that a role's name mentions, and that authors often expect to be part of its resource. */
export interface Promised {
  group: string
  resource: string
  subresource: string
  verb: string
  /** The name contains all words of one of these, in this order. */
  words: readonly string[]
}

const PROMISES: readonly Promised[] = [
  {
    group: '',
    resource: 'pods',
    subresource: 'log',
    verb: 'get',
    words: ['log reader', 'logs reader', 'pod log', 'pod logs', 'pods log', 'pods logs'],
  },
  { group: '', resource: 'pods', subresource: 'exec', verb: 'create', words: ['exec'] },
  {
    group: '',
    resource: 'pods',
    subresource: 'portforward',
    verb: 'create',
    words: ['portforward', 'port forward', 'port forwarder'],
  },
  { group: '', resource: 'pods', subresource: 'eviction', verb: 'create', words: ['evictor', 'pod eviction'] },
  {
    group: 'apps',
    resource: 'deployments',
    subresource: 'scale',
    verb: 'patch',
    words: ['scaler', 'deployment scale'],
  },
  {
    group: 'networking.k8s.io',
    resource: 'ingresses',
    subresource: 'status',
    verb: 'update',
    words: ['ingress controller'],
  },
]

/** The subresources that the name of a role suggests. */
export function promisedBy(name: string): Promised[] {
  const words = name.toLowerCase().split(/[-_.:]/)
  const isInOrder = (word: string, i: number, all: string[]) =>
    words.lastIndexOf(word) > (i === 0 ? -1 : words.indexOf(all[i - 1] ?? ''))
  return PROMISES.filter(promise => promise.words.some(all => all.split(' ').every(isInOrder)))
}

export const coversResource = ({ apiGroups, resources }: PolicyRule, { group, resource }: Promised): boolean =>
  (apiGroups.includes(group) || apiGroups.includes('*')) && resources.includes(resource)

export function grantsPromised(rule: PolicyRule, { group, resource, subresource, verb }: Promised): boolean {
  // Permission to change a deployment is enough to scale it without the subresource.
  const isOwn = subresource === 'scale' && rule.verbs.some(one => one === verb || one === 'update' || one === '*')
  const names = ['*', `${resource}/${subresource}`, `*/${subresource}`, ...(isOwn ? [resource] : [])]
  const isInGroup = rule.apiGroups.includes(group) || rule.apiGroups.includes('*')
  return isInGroup && names.some(name => rule.resources.includes(name))
}
