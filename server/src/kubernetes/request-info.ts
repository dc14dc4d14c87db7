import { parseFieldSelector } from './field-selector.ts'
import { isInt64 } from './int64.ts'
import { parseLabelSelector } from './label-selector.ts'
import { isPathSegmentName } from './names.ts'
import { parseRequestUrl, type RequestUrl } from './url.ts'

/** How kube-apiserver interprets the URL and method of a request; strings are "" if they do not apply. */
export interface RequestInfo {
  isResourceRequest: boolean
  /** Decoded, without the query. */
  path: string
  /** The API verb, or the lowercase HTTP method for a non-resource request. "" for a method without a verb. */
  verb: string
  /** "api" or "apis". */
  apiPrefix: string
  apiGroup: string
  apiVersion: string
  namespace: string
  resource: string
  subresource: string
  name: string
  /** The path segments, starting with the resource. */
  parts: readonly string[]
  /** As written, for list, watch and deletecollection (used by authorizers in 1.31 and later). */
  fieldSelector: string
  labelSelector: string
}

/** Mirrors RequestInfoFactory.NewRequestInfo of k8s.io/apiserver pkg/endpoints/request/requestinfo.go (1.26 to 1.37). */
export function parseRequestInfo(method: string, url: string): RequestInfo | { error: string } {
  const parsed = parseRequestUrl(url)
  if ('error' in parsed) return parsed
  const { resourcePath, ...prefix } = splitPrefix(segmentsOf(parsed.path))
  const nonResourceInfo = { ...NOTHING, ...prefix, path: parsed.path, verb: method.toLowerCase() }
  if (!resourcePath) return nonResourceInfo
  const isVerbInPath = resourcePath[0] === 'watch' || resourcePath[0] === 'proxy'
  if (isVerbInPath && resourcePath.length < 2)
    return { error: `unable to determine kind and namespace from url, ${url}` }
  const verb = isVerbInPath ? (resourcePath[0] ?? '') : (VERBS.get(method) ?? '')
  const resourceFields = splitTarget(isVerbInPath ? resourcePath.slice(1) : resourcePath, verb !== 'proxy')
  const info = { ...nonResourceInfo, isResourceRequest: true, verb, ...resourceFields }
  const infoWithFinalVerb = resourceFields.name === '' ? collectionVerb(info, parsed.query) : info
  return isVerbInPath ? infoWithFinalVerb : withSelectors(infoWithFinalVerb, parsed.query)
}

const NOTHING: RequestInfo = {
  isResourceRequest: false,
  path: '',
  verb: '',
  apiPrefix: '',
  apiGroup: '',
  apiVersion: '',
  namespace: '',
  resource: '',
  subresource: '',
  name: '',
  parts: [],
  fieldSelector: '',
  labelSelector: '',
}

const VERBS: ReadonlyMap<string, string> = new Map([
  ['POST', 'create'],
  ['GET', 'get'],
  ['HEAD', 'get'],
  ['PUT', 'update'],
  ['PATCH', 'patch'],
  ['DELETE', 'delete'],
])

/** Without outer slashes; inner double slashes become empty segments. */
function segmentsOf(path: string): string[] {
  let start = 0
  let end = path.length
  while (start < end && path[start] === '/') start++
  while (end > start && path[end - 1] === '/') end--
  return start === end ? [] : path.slice(start, end).split('/')
}

/** Splits off api/VERSION or apis/GROUP/VERSION. `resourcePath` is undefined for a non-resource path. */
function splitPrefix(segments: string[]) {
  const [apiPrefix = '', first = '', second = ''] = segments
  if (segments.length < 3 || (apiPrefix !== 'api' && apiPrefix !== 'apis')) return { apiPrefix: '' }
  if (apiPrefix === 'api') return { apiPrefix, resourcePath: segments.slice(2), apiGroup: '', apiVersion: first }
  if (segments.length < 4) return { apiPrefix }
  return { apiPrefix, resourcePath: segments.slice(3), apiGroup: first, apiVersion: second }
}

/** [namespaces/NAMESPACE/]RESOURCE[/NAME[/SUBRESOURCE]]; the namespace of a request for a Namespace is its own name. */
function splitTarget(segments: string[], takesSubresource: boolean) {
  const inNamespace = segments[0] === 'namespaces' && segments.length > 1
  const namespace = inNamespace ? (segments[1] ?? '') : ''
  const ofNamespace = segments.length <= 2 || segments[2] === 'status' || segments[2] === 'finalize'
  const parts = inNamespace && !ofNamespace ? segments.slice(2) : segments
  const [resource = '', name = '', third = ''] = parts
  return { namespace, parts, resource, name, subresource: takesSubresource ? third : '' }
}

type Query = RequestUrl['query']

function collectionVerb(info: RequestInfo, query: Query): RequestInfo {
  if (info.verb === 'delete') return { ...info, verb: 'deletecollection' }
  if (info.verb !== 'get') return info
  const [watch] = query.get('watch') ?? ['false']
  const verb = watch?.toLowerCase() === 'false' || watch === '0' ? 'list' : 'watch'
  return { ...info, verb, name: nameAskedFor(query) }
}

/**
 * Returns "web" for ?fieldSelector=metadata.name=web. Returns '' without such a term, or if any list option is
 * malformed, because kube-apiserver then ignores all of them.
 */
function nameAskedFor(query: Query): string {
  const firstValue = (key: string) => query.get(key)?.[0]
  const terms = parseFieldSelector(firstValue('fieldSelector') ?? '')
  const areOptionsValid =
    terms !== undefined &&
    parseLabelSelector(firstValue('labelSelector') ?? '') !== undefined &&
    isInt64(firstValue('limit') ?? '0') &&
    isInt64(firstValue('timeoutSeconds') ?? '0')
  if (!areOptionsValid) return ''
  const name = terms.find(({ field, operator }) => field === 'metadata.name' && operator === '=')?.value ?? ''
  return isPathSegmentName(name) ? name : ''
}

function withSelectors(info: RequestInfo, query: Query): RequestInfo {
  if (info.verb !== 'list' && info.verb !== 'watch' && info.verb !== 'deletecollection') return info
  const first = (key: string) => query.get(key)?.[0] ?? ''
  return { ...info, fieldSelector: first('fieldSelector'), labelSelector: first('labelSelector') }
}
