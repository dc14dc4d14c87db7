/** Recognizes a kubectl command that tests a connection, such as "kubectl exec web -- curl http://db". */

import type { Arguments } from '../model/flags.ts'
import { flagValue } from '../model/flags.ts'
import type { Rejected } from '../model/problem.ts'
import { requestProblem } from '../model/problem.ts'

const NETWORK_CLIENTS = ['curl', 'wget', 'nc', 'ncat', 'telnet', 'nslookup', 'dig', 'psql', 'mysql', 'redis-cli']

/** These clients take a host and a port as two arguments. */
const CLIENTS_WITH_PORT = ['nc', 'ncat', 'telnet']

/** These clients connect to the cluster's DNS, and not to their argument. */
const DNS_CLIENTS = ['nslookup', 'dig']

/** A URL, or HOST:PORT with an optional path. */
const ADDRESS = /^(?:[a-z][\w+.-]*:\/\/\S+|(?:[a-z][\w.-]*|[\d.]{7,}):\d{2,5}(?:\/\S*)?)$/i

const HOST_AND_PORT = /^(?:[a-z][\w.-]*|[\d.]{7,}) \d{1,5}$/i

/**
 * Returns the request for the connection that the command `name` tests, or undefined if it runs no network client. It is not
 * answered, because a proxy, or an option such as --resolve, would silently change the connection.
 */
export function findTestedConnection(name: string, args: Arguments): string | undefined {
  const pod = args.positional[0]?.text
  const words = args.rest.flatMap(({ text }) => text.split(/[\s;|&]+/))
  const client = words.map(word => word.replace(/^\/.*\//, '')).find(word => NETWORK_CLIENTS.includes(word))
  if ((name !== 'exec' && name !== 'run') || pod === undefined || client === undefined) return undefined
  const pods = name === 'run' ? `(${flagValue(args, '--labels') ?? `run=${pod}`})` : pod
  const source = [flagValue(args, '--namespace') ?? [], pods].flat().join('/')
  return `${source} -> ${findDestination(client, words)}`
}

function findDestination(client: string, words: readonly string[]): string {
  if (DNS_CLIENTS.includes(client)) return 'dns'
  const pairs = CLIENTS_WITH_PORT.includes(client) ? words.map((word, i) => `${word} ${words[i + 1]}`) : []
  const [address, ...others] = [
    ...words.filter(word => ADDRESS.test(word)),
    ...pairs.filter(pair => HOST_AND_PORT.test(pair)),
  ]
  if (address === undefined || others.length > 0) return 'HOST PORT'
  if (address.includes('://')) return address
  const isUdp = CLIENTS_WITH_PORT.includes(client) && words.some(word => /^-[a-z]*u/.test(word))
  const hostAndPort = address.replace(/\/.*/, '')
  if (isUdp) return `${hostAndPort} UDP`
  // Only in a URL, a name without a dot is looked up as DNS does, and not in every namespace.
  return hostAndPort.includes('.') ? hostAndPort : `tcp://${hostAndPort.replace(' ', ':')}`
}

export const describeTestedConnection = (request: string): string =>
  `This command tests a connection. For that, ask "${request}"`

export const refuseConnectionTest = (request: string, offset: number): Rejected =>
  requestProblem(
    offset,
    `${describeTestedConnection(request)}. For the permission to run it, add --as USER before "--".`,
  )
