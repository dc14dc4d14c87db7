import type { ApiRequest } from '../../api/request.ts'
import { asReviewed } from '../normalize.ts'
import { defaultUser, type User } from '../user.ts'
import {
  fieldsIn,
  isFields,
  type JsonObject,
  labelsOfObject,
  type Misread,
  misreadKey,
  misreadValue,
  textIn,
  textsIn,
} from './value.ts'

/**
 * The request that a (Local)SubjectAccessReview of authorization.k8s.io asks about; for a SelfSubjectAccessReview, the
 * default user's.
 */
export function reviewedRequest(review: JsonObject): ApiRequest | Misread {
  const spec = fieldsIn(review, 'spec')
  const user: User =
    textIn(review, 'kind') === 'SelfSubjectAccessReview'
      ? defaultUser()
      : { user: textIn(spec, 'user'), groups: textsIn(spec, 'groups') }
  if (isFields(spec.resourceAttributes)) return asReviewed(attributesOf(user, spec.resourceAttributes))
  if (!isFields(spec.nonResourceAttributes)) {
    return misreadKey(['spec'], 'The review has no request: set spec.resourceAttributes or spec.nonResourceAttributes.')
  }
  const { nonResourceAttributes: url } = spec
  return { ...user, isResourceRequest: false, verb: textIn(url, 'verb'), path: textIn(url, 'path') }
}

function attributesOf(user: User, attributes: JsonObject): ApiRequest {
  return {
    ...user,
    isResourceRequest: true,
    verb: textIn(attributes, 'verb'),
    apiGroup: textIn(attributes, 'group'),
    apiVersion: textIn(attributes, 'version'),
    resource: textIn(attributes, 'resource'),
    subresource: textIn(attributes, 'subresource'),
    namespace: textIn(attributes, 'namespace'),
    name: textIn(attributes, 'name'),
  }
}

/** kubectl 1.31 and later open connections by GET, for WebSockets, so the verb is get. */
const VERBS: ReadonlyMap<string, string> = new Map([
  ['CREATE', 'create'],
  ['UPDATE', 'update'],
  ['DELETE', 'delete'],
  ['CONNECT', 'get'],
])

/** The request of an admission.k8s.io AdmissionReview as it was sent, with the resource before conversion. */
export function admittedRequest(review: JsonObject): ApiRequest | Misread {
  const { request } = review
  if (!isFields(request)) return misreadKey(['request'], 'The review has no request.')
  const operation = textIn(request, 'operation')
  const verb = textIn(fieldsIn(request, 'options'), 'kind') === 'PatchOptions' ? 'patch' : VERBS.get(operation)
  if (verb === undefined) {
    return misreadValue(
      ['request', 'operation'],
      `"${operation}" is not an operation. Use CREATE, UPDATE, DELETE or CONNECT.`,
    )
  }
  const user = fieldsIn(request, 'userInfo')
  const resource = isFields(request.requestResource) ? request.requestResource : fieldsIn(request, 'resource')
  const subresource = textIn(request, 'requestSubResource') || textIn(request, 'subResource')
  const nameless = verb === 'create' && subresource === ''
  return {
    user: textIn(user, 'username'),
    groups: textsIn(user, 'groups'),
    isResourceRequest: true,
    verb,
    apiGroup: textIn(resource, 'group'),
    apiVersion: textIn(resource, 'version'),
    resource: textIn(resource, 'resource'),
    subresource,
    namespace: reviewedNamespace(request, resource, nameless),
    name: nameless ? '' : textIn(request, 'name'),
    kind: textIn(fieldsIn(request, 'kind'), 'kind'),
    ...labelsOf(request, verb),
  }
}

/** Creating a Namespace is a request without a namespace; the review has the one from the body. */
function reviewedNamespace(request: JsonObject, resource: JsonObject, nameless: boolean): string {
  const ofNamespaces = textIn(resource, 'resource') === 'namespaces' && textIn(resource, 'group') === ''
  return ofNamespaces && nameless ? '' : textIn(request, 'namespace')
}

/** The stored labels for a deleted object. */
function labelsOf(request: JsonObject, verb: string): Pick<ApiRequest, 'labels' | 'oldLabels'> {
  const sent = labelsOfObject(request.object)
  const stored = labelsOfObject(request.oldObject)
  const labels = verb === 'delete' ? stored : sent
  return { ...(labels && { labels }), ...(stored && verb !== 'delete' && { oldLabels: stored }) }
}
