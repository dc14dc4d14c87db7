/** Reads `--requests`: a list of requests, the log of a pod, an audit log, or Hubble's flows. */

import type { ApiRequest, Request } from '../../api/request.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { runSync } from '../../base/task.ts'
import { formatQuantity, listFirstNames } from '../../base/wording.ts'
import type { LogScope } from '../../features/query/log-scope.ts'
import { isAuditEvent } from '../../request/document/audit-event.ts'
import { isOfOtherAuthorizer, readAuthorizerReason } from '../../request/document/authorizer-reason.ts'
import {
  eventTargetKey,
  haveSameSender,
  type LoggedOutcome,
  listAuthorizedVerbs,
  readEventObjectName,
  readEventOutcome,
  readEventUserName,
  readLoggedRequest,
} from '../../request/document/logged-event.ts'
import { readDocumentRequests } from '../../request/document/parse.ts'
import { parseJsonObject } from '../../request/document/split-log.ts'
import { connectionOfFlow, type Flow, labeledFlowKey } from '../../request/flow/flow.ts'
import { readJsonFlow } from '../../request/flow/json.ts'
import { readHubbleFlows } from '../../request/flow/parse.ts'
import type { JsonObject } from '../../request/model/value.ts'
import type { WrittenConnection } from '../../request/model/written.ts'
import { isErrorText, parseRequest } from '../../request/parse-request.ts'
import { placeEnds } from '../../request/resolve/place-ends.ts'
import { resolveRequests } from '../../request/resolve/resolve-requests.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { type NumberedRecord, readRecordBatches } from './log-records.ts'
import type { RequestContext } from './requests.ts'

/** The requests of one text or event, and of all its repeats. */
export interface LogEntry {
  requests: Request[]
  /** The index of a kubectl command's primary request. */
  main?: number | undefined
  /** Audit events and flows have an outcome. Other lines are an error message, or a request as a user types it. */
  kind: LoggedOutcome | 'error' | 'typed'
  /** True if its events worked because of another authorizer than RBAC, so that no change of a role can break them. */
  isOfOtherAuthorizer?: boolean
  /** Grows until the whole log is read, like `names`. */
  count: number
  /** The object names of its audit events: all if they were refused, because an edit can need them, and else two. */
  names: Set<string>
}

interface LogContext extends RequestContext {
  findScope(request: ApiRequest): LogScope
  /** Whether an authorizer's reason names a binding that the files have. */
  namesKnownBinding(reason: string): boolean
  /** The API group of the label-permission webhook. */
  guardedGroup: string
}

/** A user with its groups, who sent audit events. */
interface Sender extends LogScope {
  name: string
  firstEvent: JsonObject
  /** By outcome, verb and target. */
  entries: Map<string, LogEntry>
}

/** Streams logs, and merges the lines that the files cannot tell apart. Its fields are complete after `read`. */
export class RequestLog {
  /** In the order of their first lines. */
  readonly entries: LogEntry[] = []
  /** The audit events and flows in `entries`. */
  eventCount = 0
  /** The number of events for each user that no file has. */
  readonly unknownUsers = new Map<string, number>()
  /** False for a plain list of requests, which has no event, flow or error message. */
  isRecorded = false

  private readonly entriesByKey = new Map<string, LogEntry>()
  private readonly senders = new Map<string, Sender[]>()
  private readonly skipped = { count: 0, example: '', isError: false }
  private readonly sources: readonly string[]
  private readonly context: LogContext

  constructor(sources: readonly string[], context: LogContext) {
    this.sources = sources
    this.context = context
  }

  /** Yields each entry when it first appears, so that a pipe that stays open gets answers. Fails if there is none. */
  async *read(terminal: Terminal): AsyncGenerator<LogEntry> {
    for await (const records of readRecordBatches(this.sources, terminal)) {
      const knownCount = this.entries.length
      for (const record of records) this.addRecord(record)
      yield* this.entries.slice(knownCount)
    }
    const { count, example } = this.skipped
    if (this.entries.length === 0) {
      const users = [...this.unknownUsers.keys()]
      const reason = users.length > 0 ? `No file has the users of its events: ${listFirstNames(users)}.` : example
      const subject = `${listFirstNames(this.sources)} ${this.sources.length > 1 ? 'have' : 'has'}`
      throw new CommandError(`${subject} no request to answer. ${reason}`.trimEnd())
    }
    if (count > 0) terminal.err(`whichrule: skipped ${formatQuantity(count, 'line')} without a request. ${example}`)
  }

  /** JSON is parsed only once, and not by the YAML parser, which is too slow for a log. */
  private addRecord(record: NumberedRecord): void {
    const { json, text } = record
    const event = json && isAuditEvent(json) ? json : undefined
    const unreadable = json ? undefined : describeUnreadableText(text)
    if (event) this.addEvent(event, record)
    else if (unreadable) this.skip(record, unreadable)
    else {
      const flows = json ? [readJsonFlow(json) ?? []].flat() : readHubbleFlows(text)
      for (const flow of flows) this.addFlow(flow, record)
      if (flows.length === 0) this.addText(record)
    }
  }

  private addEvent(event: JsonObject, record: NumberedRecord): void {
    this.isRecorded = true
    const outcome = readEventOutcome(event)
    // Half of a typical log has the stage RequestReceived, which is only worth a mention if there is nothing else.
    if (!outcome)
      this.skipped.example ||= `${this.formatLine(record)}: The event has no response status, or status 401.`
    const sender = outcome && this.findSender(event, record)
    if (!sender) return
    // The files can have lost a user whom one of their bindings allowed.
    if (sender.isInFiles || this.context.namesKnownBinding(readAuthorizerReason(event)))
      this.countEvent(event, outcome, sender, record)
    else this.unknownUsers.set(sender.name, (this.unknownUsers.get(sender.name) ?? 0) + 1)
  }

  /** Looks up the event's user in the files, once for each user. Returns undefined for an invalid event. */
  private findSender(event: JsonObject, record: NumberedRecord): Sender | undefined {
    const name = readEventUserName(event) || 'no user'
    const sameNameSenders = this.senders.get(name) ?? []
    const knownSender = sameNameSenders.find(({ firstEvent }) => haveSameSender(firstEvent, event))
    if (knownSender) return knownSender
    const request = readLoggedRequest(event)
    if ('misread' in request) {
      this.skip(record, request.misread.message)
      return undefined
    }
    const sender = { ...this.context.findScope(request), name, firstEvent: event, entries: new Map() }
    this.senders.set(name, [...sameNameSenders, sender])
    return sender
  }

  private countEvent(event: JsonObject, outcome: LoggedOutcome, sender: Sender, record: NumberedRecord): void {
    const { entries, isNameListed } = sender
    const target = eventTargetKey(event, { isNameListed, guardedGroup: this.context.guardedGroup })
    const isOfOther = outcome === 'worked' && isOfOtherAuthorizer(readAuthorizerReason(event))
    for (const verb of listAuthorizedVerbs(event)) {
      const key = `${isOfOther ? 'other' : outcome} ${verb} ${target}`
      if (!entries.has(key)) {
        const request = readLoggedRequest(event, verb)
        if ('misread' in request) {
          this.skip(record, request.misread.message)
          return
        }
        entries.set(
          key,
          Object.assign(this.createEntry(outcome, { requests: [request] }), { isOfOtherAuthorizer: isOfOther }),
        )
      }
      const entry = entries.get(key) as LogEntry
      entry.count++
      if (outcome === 'refused' || entry.names.size < 2) entry.names.add(readEventObjectName(event))
    }
    this.eventCount++
  }

  private addFlow(flow: Flow, record: NumberedRecord): void {
    this.isRecorded = true
    const connection = connectionOfFlow(flow)
    if ('problem' in connection) this.skip(record, connection.problem.message)
    else if (connection.wasAllowed || connection.wasDenied) this.countFlow(connection, record)
    else this.skip(record, 'The flow shows no policy verdict, or no direction.')
  }

  private countFlow(connection: WrittenConnection, record: NumberedRecord): void {
    const key = labeledFlowKey(connection)
    const parsed =
      this.entriesByKey.get(key) ?? runSync(resolveRequests({ requests: [connection] }, this.context.files))
    if ('problem' in parsed) this.skip(record, parsed.problem.message)
    else {
      this.eventCount++
      this.count(key, connection.wasAllowed ? 'worked' : 'refused', parsed)
    }
  }

  private addText(record: NumberedRecord): void {
    // A line can have a prefix, such as the file name that grep prints.
    const { text, json = text.endsWith('}') ? parseJsonObject(text.slice(text.indexOf('{'))) : undefined } = record
    const { files, namespace, chosenNamespace, kubernetesVersion } = this.context
    const document = json && readDocumentRequests(json)
    const results =
      document && 'requests' in document
        ? document.requests.map(request => runSync(resolveRequests({ requests: [request] }, files)))
        : [parseRequest(text, files, namespace, kubernetesVersion)]
    const isError = isErrorText(text)
    if (isError) this.isRecorded = true
    for (const parsed of results) {
      const result = runSync(placeEnds(parsed, chosenNamespace, files?.names))
      if ('problem' in result) this.skip(record, result.problem.message, isError)
      else this.count(JSON.stringify([isError, result.requests]), isError ? 'error' : 'typed', result)
    }
  }

  private count(key: string, kind: LogEntry['kind'], parsed: ParsedLine): void {
    const entry = this.entriesByKey.get(key) ?? this.createEntry(kind, parsed)
    if (entry.count++ === 0) this.entriesByKey.set(key, entry)
  }

  private createEntry(kind: LogEntry['kind'], { requests, main }: ParsedLine): LogEntry {
    const entry = { requests, main, kind, count: 0, names: new Set<string>() }
    this.entries.push(entry)
    return entry
  }

  /** Counts a line without a request. An error that cannot be answered is a better example than a log's first line. */
  private skip(record: NumberedRecord, reason: string, isError = false): void {
    if (this.skipped.count++ === 0 || (isError && !this.skipped.isError))
      Object.assign(this.skipped, { example: `${this.formatLine(record)}: ${reason}`, isError })
  }

  private formatLine({ source, line }: NumberedRecord): string {
    return this.sources.length > 1 || source !== this.sources[0] ? `Line ${line} of ${source}` : `Line ${line}`
  }
}

/** Says why a text is not given to the request parser, which could mistake a part of it for an error message. */
function describeUnreadableText(text: string): string | undefined {
  const limit = INPUT_LIMITS.smallFileBytes
  if (text.length > limit) return `The text is not valid JSON, and has more than ${limit / 1_000_000} MB.`
  return /^\{\r?\n|"(?:auditID|AuditId|protoPayload)\\*"/.test(text)
    ? 'The JSON value is damaged or cut off.'
    : undefined
}

type ParsedLine = Pick<LogEntry, 'requests' | 'main'>
