import { divideLogPart, readLogParts } from '../../node/audit-log/log-parts.ts'
import { describeSystemError } from '../../node/files/read-file.ts'
import { stringifyIfPossible, visitAuditEvents } from '../../request/document/envelope.ts'
import {
  createExportFacts,
  type ExportFacts,
  isOfLogService,
  isPartialExport,
} from '../../request/document/log-services.ts'
import { parseJsonObject, splitLog } from '../../request/document/split-log.ts'
import { isRequestMapping, type JsonObject } from '../../request/model/value.ts'
import { isErrorText } from '../../request/parse-request.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import { listFilesOfLogFolder, streamWithProgress } from '../input/audit-log.ts'
import { emptyPipeError } from '../input/text-file.ts'
import type { Terminal } from '../terminal/terminal.ts'

/** A JSON object, a damaged one, or a line of other text. An event of an envelope has the envelope's line, and no text. */
export interface NumberedRecord {
  source: string
  /** Its first line, counted from 1. */
  line: number
  text: string
  json: JsonObject | undefined
}

/** The parsed objects of a larger batch would survive a garbage collection, which makes a replay a third slower. */
const BATCH_BYTES = 60_000

/**
 * Streams the records of files, folders and pipes, except # comments. Each batch has the records that have arrived so
 * far, because awaiting each record is slow.
 */
export async function* readRecordBatches(
  sources: readonly string[],
  terminal: Terminal,
): AsyncGenerator<NumberedRecord[]> {
  for (const file of new Set(sources.flatMap(source => listFilesOfSource(source, terminal))))
    yield* readFile(file, terminal)
}

function listFilesOfSource(source: string, terminal: Terminal): string[] {
  try {
    return listFilesOfLogFolder(source, terminal) ?? [source]
  } catch (error) {
    throw toReadError(source, error)
  }
}

const toReadError = (source: string, error: unknown): CommandError =>
  new CommandError(`${source} cannot be read: ${describeSystemError(error)}.`)

async function* readFile(source: string, terminal: Terminal): AsyncGenerator<NumberedRecord[]> {
  const facts = createExportFacts()
  let line = 1
  let isEmpty = true
  try {
    for await (const part of readLogParts(streamWithProgress(source, terminal))) {
      for (const batch of divideLogPart(part, BATCH_BYTES)) {
        const { records, nextLine } = decodeRecords(batch, source, line)
        line = nextLine
        if (records.length > 0) isEmpty = false
        yield unwrapRecords(records, facts)
      }
    }
  } catch (error) {
    throw toReadError(source, error)
  } finally {
    terminal.progress('')
  }
  if (isEmpty && parseFileDescriptor(source) !== undefined) throw emptyPipeError(source)
  if (isPartialExport(facts))
    terminal.err(`whichrule: ${source} is only a part of an export, so requests may be missing.`)
}

/** Replaces each envelope by its events, and each list of other objects by its items. */
function unwrapRecords(records: readonly NumberedRecord[], facts: ExportFacts): NumberedRecord[] {
  const unwrapped: NumberedRecord[] = []
  for (const record of records) {
    const { source, line, text, json } = record
    const add = (text: string, json: JsonObject | undefined) => unwrapped.push({ source, line, text, json })
    const visitor = {
      facts,
      visitEvent: (event: JsonObject) => add('', event),
      visitDamaged: (damaged: string) => add(damaged, undefined),
    }
    if (text.startsWith('#') || visitAuditEvents(json, visitor)) continue
    if (Array.isArray(json?.items))
      for (const item of json.items.filter(isRequestMapping)) add(stringifyIfPossible(item), item)
    // A log service can also have the log of a pod.
    else if (!json || !isOfLogService(json) || isErrorText(text)) unwrapped.push(record)
  }
  return unwrapped
}

/** Records are decoded one by one, because a substring would keep its whole part in memory. */
function decodeRecords(
  part: Buffer,
  source: string,
  firstLine: number,
): { records: NumberedRecord[]; nextLine: number } {
  const latin1 = part.toString('latin1')
  const records: NumberedRecord[] = []
  let line = firstLine
  let lineEnd = latin1.indexOf('\n')
  const advanceTo = (offset: number): number => {
    for (; lineEnd >= 0 && lineEnd < offset; line++) lineEnd = latin1.indexOf('\n', lineEnd + 1)
    return line
  }
  splitLog(latin1, {
    readLine(start, end) {
      const text = part.toString('utf8', start, end)
      const json = parseJsonObject(text)
      if (!json) return false
      records.push({ source, line: advanceTo(start), text, json })
      return true
    },
    visit({ type, start, end }) {
      const written = part.toString('utf8', start, end).trim()
      const text = unquote(written)
      const json = type === 'object' || text !== written ? parseJsonObject(text) : undefined
      if (written !== '') records.push({ source, line: advanceTo(start), text, json })
    },
  })
  return { records, nextLine: advanceTo(latin1.length) }
}

/** Among JSON objects, a one-line request or an event can be a JSON string. */
function unquote(text: string): string {
  if (!text.startsWith('"')) return text
  try {
    return String(JSON.parse(text))
  } catch {
    return text
  }
}
