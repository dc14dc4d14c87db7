import { truncate } from '../../../base/wording.ts'
import { portNameProblem } from '../../../kubernetes/names.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { replaceValueFix } from '../../validation/rejection.ts'
import type { NetworkPolicyError } from './faults.ts'

type EndPortError = Extract<NetworkPolicyError, { fault: 'end-port' }>
type PortNameError = Extract<NetworkPolicyError, { fault: 'port-name' }>

const REJECTS = 'kube-apiserver rejects the policy'

export function describePortNameError(port: string): string {
  if (/^\d+$/.test(port))
    return `${REJECTS}: "${truncate(port, 30)}" in quotes is a port name, and names need a letter. Remove the quotes.`
  if (rangeOf(port))
    return `${REJECTS}: "${truncate(port, 30)}" is read as a port name, not as a range. Use port and endPort.`
  return `${REJECTS}: "${truncate(port, 30)}" is not a valid port name. Use at most 15 characters (a-z, 0-9 and single "-"), with at least one letter.`
}

/** "8000-8100" or "8000:8100" */
function rangeOf(text: string): { from: number; to: number } | undefined {
  const [, from, to] = /^(\d{1,5})\s*[-:]\s*(\d{1,5})$/.exec(text) ?? []
  return from === undefined ? undefined : { from: Number(from), to: Number(to) }
}

export function describeEndPortError({ reason, port }: EndPortError): string {
  switch (reason) {
    case 'no-port':
      return `${REJECTS}: endPort needs "port", the first port of the range.`
    case 'named-port':
      return `${REJECTS}: endPort needs a port number, but "${truncate(String(port.port), 30)}" is a name.`
    case 'below-port':
      return `${REJECTS}: endPort ${port.endPort} is lower than port ${port.port}.`
    case 'range':
      return `${REJECTS}: ${port.endPort} is not a port. Use 1 to 65535.`
  }
}

export const portErrorFixes = (error: EndPortError | PortNameError): FixPlan[] =>
  error.fault === 'port-name' ? nameFixes(error) : endPortFixes(error)

/** Returns the fix for an invalid port name: a quoted number ("80"), a range ("80-90"), or uppercase ("HTTP"). */
function nameFixes(error: PortNameError): FixPlan[] {
  const { port, at } = error
  if (/^\d{1,5}$/.test(port)) return [replaceValueFix(error, Number(port))]
  const range = rangeOf(port)
  if (range) {
    const changes: FixPlan['changes'] = [
      { op: 'set', path: at.path, value: range.from },
      { op: 'insert', path: at.path.slice(0, -1), key: 'endPort', value: range.to },
    ]
    return [{ title: `Change to port ${range.from} and endPort ${range.to}`, preferred: true, changes }]
  }
  const lowercaseName = port.toLowerCase()
  return lowercaseName !== port && portNameProblem(lowercaseName) === undefined
    ? [replaceValueFix(error, lowercaseName)]
    : []
}

function endPortFixes({ reason, port }: EndPortError): FixPlan[] {
  const path = [...port.path, 'endPort']
  if (reason === 'below-port' && typeof port.port === 'number' && port.endPort !== undefined) {
    return [
      {
        title: `Swap port and endPort (${port.endPort} to ${port.port})`,
        changes: [
          { op: 'set', path: [...port.path, 'port'], value: port.endPort },
          { op: 'set', path, value: port.port },
        ],
      },
    ]
  }
  if (reason === 'no-port') return [{ title: 'Rename to "port"', changes: [{ op: 'rename', path, to: 'port' }] }]
  return reason === 'named-port' ? [{ title: 'Remove endPort', changes: [{ op: 'remove', path }] }] : []
}
