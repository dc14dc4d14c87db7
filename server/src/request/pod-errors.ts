/** Errors about a connection or a mount. Most do not name their pod, so it is looked up in the files. */

import type { ParsedRequest } from '../api/request.ts'
import { addressOf, connectionTo } from './connection.ts'
import type { FileNetwork, FilePod, RequestFiles } from './kubectl/objects.ts'
import { findFailedConnections, toRequests } from './open-end.ts'
import { EXAMPLES, requestProblem } from './problem.ts'

/** Go's url.Error, and its net.OpError. Quotes can be escaped, or lost in a shell. */
const URL_ERROR =
  /\b(?:Get|Head|Post|Put|Patch|Delete) ?\\*"?(https?:\/\/[^\s"\\]{1,2000}?)\\*"?: ?(?:dial ?tcp|context ?deadline|net\/http)/
const DIAL = /\bdial ?tcp[46]? ?(\[[\da-f:.]+\]:\d+|[\w.-]{1,253}:\d+)/
const LOOKUP = /\bdial ?tcp: ?lookup ([\w.-]+)[: ].{0,200}i\/o ?timeout/
const WEBHOOK = /\bfailed ?calling ?webhook.{0,500}?(https:\/\/[^\s"\\]+)/
const MOUNT = /\b(?:Mount|Attach|Map)Volume\.[\w ]{1,40}?failed ?for ?volume ?\\*"?([\w.-]+)/
/** As in the kubelet's log, and in kubectl get events. */
const POD = /\bpod(?: \\*"|=\\*"|\/)(?:([a-z0-9-]+)\/)?([a-z0-9.-]+)/

export const isPodError = (text: string): boolean => [URL_ERROR, DIAL, LOOKUP, MOUNT].some(one => one.test(text))

/** undefined if the text is not such an error. `namespace` is that of workloads without one. */
export function readPodError(
  text: string,
  files: RequestFiles | undefined,
  namespace: string | undefined,
): ParsedRequest | undefined {
  const pods = () => files?.pods?.(namespace) ?? []
  const volume = MOUNT.exec(text)?.[1]
  if (volume !== undefined) return readMountError(text, volume, pods(), namespace ?? 'default')
  const webhook = addressOf(WEBHOOK.exec(text)?.[1])
  if (webhook) return toRequests([connectionTo(webhook, { podName: 'kube-apiserver' }, 0)])
  const [looked, dialed] = [LOOKUP, DIAL].map(pattern => pattern.exec(text)?.[1])
  const url = URL_ERROR.exec(text)?.[1]
  const address = looked ? { host: looked } : addressOf(url ?? (dialed && `tcp://${dialed}`))
  if (!address) return undefined
  const error = { address, url, isLookup: looked !== undefined }
  return findFailedConnections(error, files?.network?.(namespace) ?? NO_NETWORK, pods())
}

const NO_NETWORK: FileNetwork = { services: [], isDenied: () => false }

function readMountError(text: string, volume: string, all: readonly FilePod[], home: string): ParsedRequest {
  const [, namespace, name] = POD.exec(text) ?? []
  const isMeant = (pod: FilePod) =>
    (name === undefined || pod.isNamed(name)) && (namespace === undefined || (pod.namespace ?? namespace) === namespace)
  const pods = all.filter(pod => isMeant(pod) && pod.volumes().includes(volume))
  if (pods.length === 0) {
    const message = `No such pod in the files has a volume "${volume}". Name the pod and its volume, as in "${EXAMPLES.mount}".`
    return requestProblem(0, message)
  }
  return {
    requests: pods.map(pod => ({
      pod: { namespace: pod.namespace ?? namespace ?? home, name: name ?? pod.name },
      volume: { name: volume },
    })),
  }
}
