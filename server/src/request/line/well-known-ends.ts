/** The names that a connection request can use although no file defines them, such as "internet" and "dns". */

import type { Connection, End } from '../../api/request.ts'

/** In place of an IP address: most public addresses or names. */
export const INTERNET = 'internet'

export const KUBELET = 'kubelet'

/** Like the kubelet, a source with this name is the destination's own node, and a destination is another node. */
export const NODE = 'node'

interface WellKnownEnd {
  /** Its name in the lists of the editor's form. Absent if they leave it out. */
  label?: string
  /** The end that the name is short for. */
  end?: End
  /** The namespace of the component. Absent if it is not in the pod network. */
  namespace?: string
  /** The default for a connection to it. */
  listensOn?: Required<Pick<Connection, 'protocol' | 'port'>>
}

const PUBLIC_ADDRESS: WellKnownEnd = { end: { type: 'address', ip: INTERNET } }

export const CLUSTER_DNS = {
  end: { type: 'pod', namespace: 'kube-system', podName: 'kube-dns' },
  namespace: 'kube-system',
  listensOn: { protocol: 'UDP', port: 53 },
} as const satisfies WellKnownEnd

export const WELL_KNOWN_ENDS: ReadonlyMap<string | undefined, WellKnownEnd> = new Map<string, WellKnownEnd>([
  [INTERNET, { ...PUBLIC_ADDRESS, label: 'The internet' }],
  ['world', PUBLIC_ADDRESS],
  ['dns', CLUSTER_DNS],
  ['kube-dns', { ...CLUSTER_DNS, label: 'Cluster DNS' }],
  ['kube-apiserver', { namespace: 'kube-system', label: 'kube-apiserver' }],
  [NODE, { label: "The pod's node" }],
  [KUBELET, {}],
])

/** Whether a name is that of a well-known end, with no namespace or with the namespace of that component. */
export function isWellKnownName({
  name,
  namespace,
}: {
  name?: string | undefined
  namespace?: string | undefined
}): boolean {
  const wellKnown = WELL_KNOWN_ENDS.get(name)
  return wellKnown !== undefined && (namespace === undefined || namespace === wellKnown.namespace)
}
