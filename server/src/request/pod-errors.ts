/** Errors about a connection or a mount. Most do not name their pod, so it is looked up in the files. */
import type { Connection, End, ParsedRequest } from '../api/request.ts'
import { type Address, addressOf, connectionTo } from './connection.ts'
import type { FilePod, RequestFiles } from './kubectl/objects.ts'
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
  const [looked, dialed] = [LOOKUP, DIAL].map(one => one.exec(text)?.[1])
  const address = looked ? { host: looked } : addressOf(URL_ERROR.exec(text)?.[1] ?? (dialed && `tcp://${dialed}`))
  if (!address) return undefined
  const sources = pods()
    .filter(pod => callsHost(pod, address))
    .map(endOf)
  if (sources.length > 0)
    return toRequests(sources.map(from => (looked ? toDns(from) : connectionTo(address, from, 0))))
  const rest = looked ? 'kube-system/kube-dns UDP 53' : `${address.host} ${address.port}`
  return requestProblem(
    0,
    `The error does not name its source, and no container in the files names ${address.host}. Enter "NAMESPACE/POD -> ${rest}".`,
  )
}

const toDns = (from: End): Connection => ({
  from,
  to: { namespace: 'kube-system', podName: 'kube-dns' },
  protocol: 'UDP',
  port: 53,
})

const toRequests = (all: readonly ReturnType<typeof connectionTo>[]): ParsedRequest =>
  all.find(one => 'problem' in one) ?? { requests: all.flatMap(one => ('problem' in one ? [] : one)) }

const endOf = ({ namespace, name }: FilePod): End => ({ ...(namespace !== undefined && { namespace }), podName: name })

/** A name without a dot can be any word, so it only counts in a URL or with a port, and in the namespace of the Service. */
function callsHost({ namespace, texts }: FilePod, { host }: Address): boolean {
  const short = (name: string) => name.replace(/\.svc(?:\..*)?$/, '')
  const wanted = short(host)
  const hosts = texts().flatMap(text => text.match(/(?<=\/\/|@)[\w.-]+|(?<![\w.-])[\w-]+(?:\.[\w.-]+|(?=:\d))/g) ?? [])
  const own = namespace ?? wanted.split('.')[1]
  return hosts.map(short).some(one => one === wanted || `${one}.${own}` === wanted)
}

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
