/** Compares the requests in the audit log with those that Whichrule names for a command. */
import type { AuditEvent } from '../control-plane/audit-log.ts'
import type { Difference } from '../differences.ts'
import { type Command, findFile, formatCommand, formatRequest, NAMESPACE, predictRequests } from './commands.ts'
import type { Outcome } from './run-command.ts'

/** One difference for each request that only one side has. Order and repetition do not count. */
export function compareRequests({ command, events }: Outcome): Difference[] {
  const { requests, afterNotFound = [] } = predictRequests(command)
  const further = command.when === 'missing' || command.awaitsNotFound ? afterNotFound.map(formatRequest) : []
  const usual = requests.map(request =>
    formatRequest(request.hasUnknownNamespace ? { ...request, namespace: NAMESPACE } : (request.sentAs ?? request)),
  )
  const named = [...usual, ...further]
  const sent = [...new Set(events.map(event => formatEvent(event, command)))]
  // kubectl stops at a 404, so of the usual requests it only has to send the first.
  const expected = command.isNotFound
    ? [...usual.slice(0, 1), ...further]
    : named.filter(one => !command.skips?.some(verb => one.startsWith(`${verb} `)))
  const input = `Whichrule names: ${named.join(', ')}\nkubectl sends: ${sent.join(', ')}`
  const describe = (whichrule: string, real: string) => (request: string) => ({
    case: `${formatCommand(command)} > ${request}`,
    whichrule,
    real,
    input,
  })
  return [
    ...expected.filter(request => !sent.includes(request)).map(describe('named', 'not sent')),
    ...sent.filter(request => !named.includes(request)).map(describe('not named', 'sent')),
  ]
}

/** Leaves out a name that is neither in the line nor in its file, such as that of a selected pod. No file can know it. */
function formatEvent({ verb, objectRef, requestURI }: AuditEvent, command: Command): string {
  const known = [NAMESPACE, ...command.line.split(/[ /=:]/), findFile(command)?.object.metadata.name]
  const name = known.includes(objectRef?.name) ? objectRef?.name : ''
  return formatRequest({ ...objectRef, verb, name, path: requestURI.split('?')[0] })
}
