import type { End, Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import type { Deployment } from '../deployments.ts'
import { nameOf } from '../kustomize/resource.ts'
import { accountsOf } from './target-namespaces.ts'

/** What a question takes for granted: a service account, the pods of a workload or Service, or only a namespace. */
export interface Subject {
  type: 'account' | 'pods'
  namespace?: string | undefined
  name?: string | undefined
}

export function subjectsOf(request: Request): Subject[] {
  if ('from' in request) return [request.from, request.to].flatMap(end => ('ip' in end ? [] : [subjectAt(end)]))
  if ('volume' in request) return [{ type: 'pods', namespace: request.pod.namespace, name: request.pod.name }]
  if (!('verb' in request)) return []
  const accounts = accountsOf(request)
  return (accounts.length > 0 ? accounts : [{ namespace: request.namespace }]).map(one => ({ type: 'account', ...one }))
}

const subjectAt = (end: Exclude<End, { ip: string }>): Subject => ({
  type: 'pods',
  namespace: end.namespace,
  name:
    'workload' in end ? end.workload.name : 'podName' in end ? end.podName : 'service' in end ? end.service : undefined,
})

/** A deployment that contains a subject, if its optional part is applied. */
interface Home {
  deployment: Deployment
  optional: string | undefined
}

/** These exist whatever is applied. */
const BUILT_IN = ['default', 'kube-system']

export function subjectFinder(deployments: readonly Deployment[]): (subject: Subject) => readonly Home[] {
  const all = deployments.flatMap(deployment =>
    deployment.resources.flatMap(({ object, optional }) => {
      const { kind = '' } = object
      const hasPods = kind === 'Service' || object.memo(isWorkload)
      if (!hasPods && kind !== 'ServiceAccount') return []
      return [{ deployment, optional, type: hasPods ? 'pods' : 'account', ...nameOf(object) }]
    }),
  )
  const certain = all.filter(({ optional }) => optional === undefined)
  const byName = groupBy(new Set([...certain, ...all]), ({ type, name }) => `${type} ${name}`)
  const byNamespace = groupBy(certain, ({ namespace }) => namespace)
  return ({ type, namespace = '', name = '' }) => {
    // Controllers add one or two parts to the names of pods.
    const names = [name, ...(type === 'pods' ? [-1, -2].map(end => name.split('-').slice(0, end).join('-')) : [])]
    for (const same of names.map(one => byName.get(`${type} ${one}`) ?? [])) {
      const found = same.filter(one => namespace === '' || one.namespace === '' || one.namespace === namespace)
      if (found.length > 0) return found
    }
    return namespace === '' || BUILT_IN.includes(namespace) ? [] : (byNamespace.get(namespace) ?? [])
  }
}
