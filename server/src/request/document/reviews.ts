import type { ApiRequest } from '../../api/request.ts'
import { toAccessReviewRequest } from '../model/normalize.ts'
import { defaultUser, type User } from '../model/user.ts'
import {
  isRequestMapping,
  type JsonObject,
  labelsOfJsonObject,
  type Misread,
  misreadKey,
  misreadValue,
  readObjectField,
  readTextField,
  readTextListField,
} from '../model/value.ts'

/**
 * The request that a (Local)SubjectAccessReview of authorization.k8s.io asks about; for a SelfSubjectAccessReview, the
 * default user's.
 */
export function readAccessReviewRequest(review: JsonObject): ApiRequest | Misread {
  const spec = readObjectField(review, 'spec')
  const user: User =
    readTextField(review, 'kind') === 'SelfSubjectAccessReview'
      ? defaultUser()
      : { user: readTextField(spec, 'user'), groups: readTextListField(spec, 'groups') }
  if (isRequestMapping(spec.resourceAttributes))
    return toAccessReviewRequest(attributesOf(user, spec.resourceAttributes))
  if (!isRequestMapping(spec.nonResourceAttributes)) {
    return misreadKey(['spec'], 'The review has no request: set spec.resourceAttributes or spec.nonResourceAttributes.')
  }
  const { nonResourceAttributes: url } = spec
  return { ...user, isResourceRequest: false, verb: readTextField(url, 'verb'), path: readTextField(url, 'path') }
}

function attributesOf(user: User, attributes: JsonObject): ApiRequest {
  return {
    ...user,
    isResourceRequest: true,
    verb: readTextField(attributes, 'verb'),
    apiGroup: readTextField(attributes, 'group'),
    apiVersion: readTextField(attributes, 'version'),
    resource: readTextField(attributes, 'resource'),
    subresource: readTextField(attributes, 'subresource'),
    namespace: readTextField(attributes, 'namespace'),
    name: readTextField(attributes, 'name'),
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
export function readAdmissionReviewRequest(review: JsonObject): ApiRequest | Misread {
  const { request } = review
  if (!isRequestMapping(request)) return misreadKey(['request'], 'The review has no request.')
  const operation = readTextField(request, 'operation')
  const verb =
    readTextField(readObjectField(request, 'options'), 'kind') === 'PatchOptions' ? 'patch' : VERBS.get(operation)
  if (verb === undefined) {
    return misreadValue(
      ['request', 'operation'],
      `"${operation}" is not an operation. Use CREATE, UPDATE, DELETE or CONNECT.`,
    )
  }
  const user = readObjectField(request, 'userInfo')
  const resource = isRequestMapping(request.requestResource)
    ? request.requestResource
    : readObjectField(request, 'resource')
  const subresource = readTextField(request, 'requestSubResource') || readTextField(request, 'subResource')
  const isNameOnlyInBody = verb === 'create' && subresource === ''
  return {
    user: readTextField(user, 'username'),
    groups: readTextListField(user, 'groups'),
    isResourceRequest: true,
    verb,
    apiGroup: readTextField(resource, 'group'),
    apiVersion: readTextField(resource, 'version'),
    resource: readTextField(resource, 'resource'),
    subresource,
    namespace: reviewedNamespace(request, resource, isNameOnlyInBody),
    name: isNameOnlyInBody ? '' : readTextField(request, 'name'),
    kind: readTextField(readObjectField(request, 'kind'), 'kind'),
    ...labelsOf(request, verb),
  }
}

/** Creating a Namespace is a request without a namespace; the review has the one from the body. */
function reviewedNamespace(request: JsonObject, resource: JsonObject, nameless: boolean): string {
  const ofNamespaces = readTextField(resource, 'resource') === 'namespaces' && readTextField(resource, 'group') === ''
  return ofNamespaces && nameless ? '' : readTextField(request, 'namespace')
}

/** Reads the new and old labels of the reviewed object. For a delete, `labels` comes from the old object. */
function labelsOf(request: JsonObject, verb: string): Pick<ApiRequest, 'labels' | 'oldLabels'> {
  const sent = labelsOfJsonObject(request.object)
  const stored = labelsOfJsonObject(request.oldObject)
  const labels = verb === 'delete' ? stored : sent
  return { ...(labels && { labels }), ...(stored && verb !== 'delete' && { oldLabels: stored }) }
}
