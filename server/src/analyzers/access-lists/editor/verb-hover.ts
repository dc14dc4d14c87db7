import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import { suggestVerb } from '../../../kubernetes/well-known.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import type { RequestKind } from '../access-lists.ts'

/** The HTTP request and the meaning of a verb. */
interface VerbWords {
  http: string
  what: string
  /** kubectl commands that send it. */
  kubectl?: string
}

/** k8s.io/apiserver pkg/endpoints/request/requestinfo.go; kubectl as of 1.31. */
const RESOURCE_VERBS: Readonly<Record<string, VerbWords>> = {
  get: {
    http: 'GET of one object',
    what: 'Reads one object by name. Does not include the verb list. WebSocket connections to pods/exec, pods/attach and pods/portforward also have this verb; in Kubernetes 1.35 and later they also need the verb create.',
    kubectl: 'get pods web-0, logs, exec (since 1.31)',
  },
  list: {
    http: 'GET of a collection',
    what: 'Reads a collection, including the contents of its objects: a list of secrets returns every Secret with its data.',
    kubectl: 'get pods, describe',
  },
  watch: {
    http: 'GET with ?watch',
    what: 'Streams the changes of a collection or an object, including the contents, as controllers and kubelets do constantly. The audit event of a watch never contains the streamed objects.',
    kubectl: 'get --watch, wait',
  },
  create: {
    http: 'POST',
    what: 'Creates an object. The request has no object name, so resourceNames never matches it. Requests for subresources do have a name, for example evictions, tokens, and connections to pods/exec, pods/attach and pods/portforward with SPDY.',
    kubectl: 'create, run, expose, apply of a new object',
  },
  update: { http: 'PUT', what: 'Replaces a whole object, as most controllers do.', kubectl: 'replace' },
  patch: {
    http: 'PATCH',
    what: 'Changes parts of an object. Server-side apply is also a patch, even if it creates the object.',
    kubectl: 'apply, edit, patch, label, annotate, scale, set, rollout restart',
  },
  delete: { http: 'DELETE of one object', what: 'Deletes one object by name.', kubectl: 'delete' },
  deletecollection: {
    http: 'DELETE of a collection',
    what: 'Deletes all objects of a collection at once, for example when a namespace is deleted. The verb delete does not include it, and resourceNames never matches it.',
  },
  proxy: {
    http: 'any method',
    what: 'Used only for the old path /api/v1/proxy. Requests for pods/proxy have the verb of their HTTP method.',
  },
}

/** No version in use serves its path. */
const LEGACY = 'proxy'

/** The verbs of non-resource requests are the lowercase HTTP methods. */
const URL_VERBS: Readonly<Record<string, VerbWords>> = {
  get: { http: 'GET', what: 'Reads the URL.', kubectl: 'get --raw, version, api-resources' },
  head: { http: 'HEAD', what: 'Reads only the response headers.' },
  post: { http: 'POST', what: 'Sends data to the URL.' },
  put: { http: 'PUT', what: 'Writes to the URL, for example the log level at /debug/flags/v.' },
  patch: { http: 'PATCH', what: 'Changes the content at the URL. kube-apiserver serves no URL with this method.' },
  delete: { http: 'DELETE', what: 'Deletes the content at the URL. kube-apiserver serves no URL with this method.' },
  options: { http: 'OPTIONS', what: 'Asks which methods the URL supports, as browsers do.' },
}

/** The verbs of a kind of requests, in the usual order. */
export const verbsOfRequestKind = (requests: RequestKind): string[] => [
  ...(requests === 'url' ? [] : Object.keys(RESOURCE_VERBS).filter(verb => verb !== LEGACY)),
  ...(requests === 'resource' ? [] : Object.keys(URL_VERBS)),
]

/**
 * Returns the hover for a verb. `specialMeaning` is the fallback text for verbs that no request has, such as RBAC's
 * "bind".
 */
export function verbHover(verb: string, requests: RequestKind, specialMeaning?: string): string {
  const [ofResources, ofUrls] = wordsFor(verb, requests)
  return joinParagraphs(
    `${inlineCode(verb)} · verb`,
    ofResources && formatVerb(ofResources, requests === 'both' ? 'For resources: ' : ''),
    ofUrls && formatVerb(ofUrls, requests === 'both' ? 'For non-resource URLs: ' : ''),
    ofResources || ofUrls ? undefined : (specialMeaning ?? formatUnknown(verb, requests)),
  )
}

export function verbSuggestion(value: string, requests: RequestKind, specialMeaning?: string): ValueSuggestion {
  const detail = wordsFor(value, requests).find(words => words !== undefined)?.http
  return { value, ...(detail && { detail }), documentation: () => verbHover(value, requests, specialMeaning) }
}

const wordsFor = (verb: string, requests: RequestKind): (VerbWords | undefined)[] => [
  requests === 'url' || !Object.hasOwn(RESOURCE_VERBS, verb) ? undefined : RESOURCE_VERBS[verb],
  requests === 'resource' || !Object.hasOwn(URL_VERBS, verb) ? undefined : URL_VERBS[verb],
]

const formatVerb = ({ http, what, kubectl }: VerbWords, scope: string): string =>
  `${scope}HTTP ${escapeMarkdown(http)}. ${escapeMarkdown(what)}${kubectl ? ` kubectl: ${escapeMarkdown(kubectl)}.` : ''}`

function formatUnknown(verb: string, requests: RequestKind): string {
  const word = verb.toLowerCase()
  if (word !== verb && verbsOfRequestKind(requests).includes(word)) {
    return `No request has this verb: verbs are case-sensitive. Use ${word}.`
  }
  const suggestion = suggestVerb(verb)
  return `No request has this verb.${suggestion === undefined ? '' : ` Did you mean ${escapeMarkdown(suggestion)}?`}`
}
