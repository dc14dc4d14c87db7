import { Agent, request } from 'node:https'
import { text } from 'node:stream/consumers'

export interface HttpRequest {
  /** GET by default. */
  readonly method?: string
  /** With its query. */
  readonly path: string
  /** One of the cluster's users; the administrator by default. */
  readonly user?: string
  /** A string is sent as it is, anything else as JSON. */
  readonly body?: unknown
  readonly headers?: Readonly<Record<string, string>>
}

export interface HttpResponse {
  readonly status: number
  /** The values of the Warning headers. */
  readonly warnings: readonly string[]
  readonly text: string
}

export const ADMINISTRATOR = 'test-administrator'

/** Sends no token. */
const ANONYMOUS = 'system:anonymous'

export const tokenFor = (user: string): string => Buffer.from(user).toString('hex')

/** Returns a function that sends requests to kube-apiserver, over connections that stay open. */
export function createApiClient(server: string, ca: string): (request: HttpRequest) => Promise<HttpResponse> {
  const agent = new Agent({ ca, keepAlive: true, maxSockets: 16 })
  return ({ method = 'GET', path, user = ADMINISTRATOR, body, headers }) =>
    new Promise((resolve, reject) => {
      const payload = body === undefined || typeof body === 'string' ? body : JSON.stringify(body)
      const all = {
        ...(user !== ANONYMOUS && { Authorization: `Bearer ${tokenFor(user)}` }),
        ...(payload !== undefined && {
          'Content-Type': 'application/json',
          'Content-Length': Buffer.byteLength(payload),
        }),
        ...headers,
      }
      request(server, { agent, method, path, headers: all }, response => {
        const { statusCode: status = 0, headersDistinct } = response
        text(response).then(text => resolve({ status, warnings: headersDistinct.warning ?? [], text }), reject)
      })
        .on('error', reject)
        .end(payload)
    })
}
