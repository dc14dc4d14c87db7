/** Makes kube-apiserver write an audit log, and reads it. */
import { closeSync, fstatSync, openSync, readSync, writeFileSync } from 'node:fs'

/** The fields of an event of audit.k8s.io/v1 that the tests read. */
export interface AuditEvent {
  /** The value of the header Audit-ID, if the request has one. */
  readonly auditID: string
  readonly level: 'Metadata' | 'Request' | 'RequestResponse'
  readonly stage: 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic'
  readonly verb: string
  readonly requestURI: string
  readonly user: { readonly username?: string; readonly groups?: readonly string[] }
  readonly impersonatedUser?: AuditEvent['user']
  readonly userAgent?: string
  /** A non-resource request has none. */
  readonly objectRef?: {
    readonly apiGroup?: string
    readonly apiVersion?: string
    readonly resource?: string
    readonly subresource?: string
    readonly namespace?: string
    readonly name?: string
  }
  readonly responseStatus?: { readonly code?: number; readonly message?: string }
  readonly requestObject?: unknown
  readonly responseObject?: unknown
  readonly annotations?: Readonly<Record<string, string>>
}

/** Writes the policy into a cluster's folder, and returns the flags for it and for a log in that folder. */
export function auditFlags(folder: string, policyText: string): string[] {
  writeFileSync(`${folder}/audit-policy.yaml`, policyText)
  return [
    `--audit-policy-file=${folder}/audit-policy.yaml`,
    `--audit-log-path=${folder}/audit.log`,
    // In megabytes. The reader does not follow a rotation.
    '--audit-log-maxsize=10000',
  ]
}

const logs = new Map<string, { offset: number; readonly events: AuditEvent[] }>()

/**
 * All events so far, in the order of the log. Only new lines are parsed.
 * The last event of a request can be written after its response has arrived, so wait for it.
 */
export function readAuditEvents(folder: string): AuditEvent[] {
  const log = logs.get(folder) ?? { offset: 0, events: [] }
  logs.set(folder, log)
  const added = readFrom(`${folder}/audit.log`, log.offset)
  const length = added.lastIndexOf('\n') + 1
  log.offset += length
  for (const line of added.toString('utf8', 0, length).split('\n')) if (line) log.events.push(JSON.parse(line))
  return [...log.events]
}

function readFrom(file: string, offset: number): Buffer {
  const descriptor = openSync(file, 'r')
  try {
    const buffer = Buffer.alloc(fstatSync(descriptor).size - offset)
    return buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, offset))
  } finally {
    closeSync(descriptor)
  }
}
