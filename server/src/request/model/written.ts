/** Requests as the parser reads them, before their names are looked up in the files. */

import type { ApiRequest, ConnectionRequest, End, Mount, ParsedRequest } from '../../api/request.ts'
import type { Rejected } from './problem.ts'

export type WrittenEnd =
  | End
  /** "web.shop", which can be a Service, a pod or a host. */
  | { type: 'DNS name'; dnsName: string }
  /** "deploy/web": `kind` is what "deploy" means, unless the files have a namespace of that name. */
  | { type: 'kind or namespace'; kindOrNamespace: string; kind: string; name: string }
  /** "(team=web)/(app=api)". `offset` is that of the end in the text. */
  | { type: 'labeled namespace'; labelsOfNamespace: Record<string, string>; pods: PodsInNamespace; offset: number }
  /** "dns" or "internet", unless the files have something of that name. */
  | { type: 'well-known name'; wellKnownName: string }
  /** The host of "http://web", which is a Service in the namespace of the client. */
  | { type: 'bare host'; bareHost: string }

export type PodsInNamespace = { type: 'pod'; podName: string } | { type: 'selector'; podLabels: Record<string, string> }

export interface WrittenConnection extends Omit<ConnectionRequest, 'from' | 'to'> {
  from: WrittenEnd
  to: WrittenEnd
  /** The offset of `portName` in the text. */
  portOffset?: number
}

export interface Address {
  /** In lowercase. It keeps its final dot. */
  host: string
  port?: number | undefined
}

/** An error such as "dial tcp 10.0.3.7:6379: i/o timeout", which names no source. */
export interface DialError {
  address: Address
  url: string | undefined
  /** DNS resolution failed, so the connection to check goes to the cluster DNS. */
  isLookup: boolean
}

export interface WrittenRequests extends Omit<Exclude<ParsedRequest, Rejected>, 'requests'> {
  requests: (ApiRequest | Mount | WrittenConnection)[]
}

export type ParsedText = WrittenRequests | { dialError: DialError } | Rejected
