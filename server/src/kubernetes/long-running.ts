export const LONG_RUNNING_VERBS: ReadonlySet<string> = new Set(['watch', 'proxy'])
/** Streams. Audit events never contain their data. */
export const LONG_RUNNING_SUBRESOURCES: ReadonlySet<string> = new Set(['attach', 'exec', 'proxy', 'log', 'portforward'])

export const LONG_RUNNING_URL_PREFIX = '/debug/pprof/'

/**
 * Whether the request is long-running for kube-apiserver. Only such requests have a ResponseStarted event:
 * BasicLongRunningRequestCheck with the verbs and subresources in its configuration
 * (k8s.io/apiserver pkg/server/filters/longrunning.go, kube-apiserver 1.24 to 1.37).
 */
export function isLongRunning(request: {
  verb: string
  resourceRequest: boolean
  subresource: string
  path: string
}): boolean {
  if (LONG_RUNNING_VERBS.has(request.verb)) return true
  return request.resourceRequest
    ? LONG_RUNNING_SUBRESOURCES.has(request.subresource)
    : request.path.startsWith(LONG_RUNNING_URL_PREFIX)
}
