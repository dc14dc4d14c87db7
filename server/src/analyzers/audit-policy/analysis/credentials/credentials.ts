import type { GroupResource } from '../../../../kubernetes/resource-table.ts'

/** A resource whose bodies contain credentials. */
export interface Credential extends GroupResource {
  /** The resource including its subresource: "serviceaccounts/token". */
  name: string
  subresource: string
  /** The credential that ends up in the log. */
  what: string
  /** The verbs whose request or response body contains the credential, most important first. */
  inRequest: readonly string[]
  inResponse: readonly string[]
  /** False if the resource contains credentials only when it is misused, as with ConfigMaps. */
  always: boolean
}

const WRITES = ['create', 'update', 'patch']
/** deletecollection returns the deleted objects; delete returns an object that has a finalizer. */
const READS = ['get', 'list', 'deletecollection', 'delete']

export const CREDENTIALS: readonly Credential[] = [
  {
    group: '',
    resource: 'secrets',
    subresource: '',
    name: 'secrets',
    what: "the secret's data",
    inRequest: WRITES,
    inResponse: [...WRITES, ...READS],
    always: true,
  },
  // Only the response to a TokenRequest contains a token.
  {
    group: '',
    resource: 'serviceaccounts',
    subresource: 'token',
    name: 'serviceaccounts/token',
    what: 'the new token',
    inRequest: [],
    inResponse: ['create'],
    always: true,
  },
  {
    group: 'authentication.k8s.io',
    resource: 'tokenreviews',
    subresource: '',
    name: 'tokenreviews',
    what: "the caller's token",
    inRequest: ['create'],
    inResponse: ['create'],
    always: true,
  },
  {
    group: '',
    resource: 'configmaps',
    subresource: '',
    name: 'configmaps',
    what: "the ConfigMap's data",
    inRequest: WRITES,
    inResponse: [...WRITES, ...READS],
    always: false,
  },
  // OpenShift. Its OAuth tokens are not listed, because their objects only contain hashes.
  {
    group: 'oauth.openshift.io',
    resource: 'oauthclients',
    subresource: '',
    name: 'oauthclients',
    what: "the OAuth client's secret",
    inRequest: WRITES,
    inResponse: [...WRITES, ...READS],
    always: true,
  },
  {
    group: 'route.openshift.io',
    resource: 'routes',
    subresource: '',
    name: 'routes',
    what: "the route's private TLS key",
    inRequest: WRITES,
    inResponse: [...WRITES, ...READS],
    always: true,
  },
]
