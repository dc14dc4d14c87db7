/** Objects without a namespace get the one that their files are applied to, which may not be known. */
import type { ApiRequest, Request } from '../../api/request.ts'
import { serviceAccountOf } from '../../kubernetes/identities.ts'
import { dependsOnTargetNamespace, FILES_NAMESPACE, FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import type { Cluster } from '../cluster.ts'
import { nameOf } from '../kustomize/resource.ts'
import type { Scenario } from './scenario.ts'

/** The choice between some of `targetNamespaces`. */
export const namespaceChoice = (
  namespaces: readonly string[],
  scenarioIn: (namespace: string) => Scenario,
): Scenario => ({
  cases: namespaces.map(namespace => ({
    scenario: () => scenarioIn(namespace),
    assume: () => ({ reason: FILES_NAMESPACE_REASON, condition: `these files are applied to ${namespace}` }),
  })),
})

/**
 * The named namespaces, the most likely first, and any other. If "default" is named there is no other, because kubectl uses it
 * for requests and for files.
 */
export function targetNamespaces(cluster: Cluster, namespaces: readonly string[]): string[] {
  if (!cluster.memo(hasObjectWithoutNamespace)) return [FILES_NAMESPACE]
  const named = [...new Set(namespaces)].filter(name => name !== '')
  return named.includes('default') ? named : [...named, FILES_NAMESPACE]
}

const hasObjectWithoutNamespace = ({ policies, manifests }: Cluster): boolean =>
  manifests.isOpen || policies.some(({ object }) => dependsOnTargetNamespace(object))

/** The namespaces that can matter to a request, the most likely first. */
export function namespacesFor(request: Request, cluster: Cluster): string[] {
  if ('volume' in request) return [request.pod.namespace]
  if ('verb' in request) return [request.namespace ?? '', ...accountsOf(request).map(one => one.namespace)]
  const ends = [request.to, request.from].flatMap(end => ('ip' in end ? [] : [end.namespace]))
  const named = ends.filter(name => name !== undefined)
  // An end in the namespace of the files can be in any namespace that the policies name.
  return named.length === ends.length
    ? named
    : [...named, ...cluster.policies.map(({ object }) => nameOf(object).namespace)]
}

/** The service accounts among the users. */
export const accountsOf = ({
  user,
  actingAs,
}: Pick<ApiRequest, 'user' | 'actingAs'>): { namespace: string; name: string }[] =>
  [user, actingAs].flatMap(one => {
    const name = typeof one === 'string' ? one : one?.name
    return (name === undefined ? undefined : serviceAccountOf(name)) ?? []
  })
