import { divideLogPart, readLogParts } from '../../node/audit-log/log-parts.ts'
import { describeSystemError } from '../../node/files/read-file.ts'
import { parseJsonObject, splitLog } from '../../request/document/split-log.ts'
import { type JsonObject, readTextField } from '../../request/model/value.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import { streamWithProgress } from '../input/audit-log.ts'
import { emptyPipeError } from '../input/text-file.ts'
import type { Terminal } from '../terminal/terminal.ts'

/** A JSON object, a damaged one, or a line of other text. */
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
 * Streams the records of a file or pipe, except # comments. Each batch has the records that have arrived so far,
 * because awaiting each record is slow.
 */
export async function* readRecordBatches(source: string, terminal: Terminal): AsyncGenerator<NumberedRecord[]> {
  let line = 1
  let isEmpty = true
  try {
    for await (const part of readLogParts(streamWithProgress(source, terminal))) {
      for (const batch of divideLogPart(part, BATCH_BYTES)) {
        const { records, nextLine } = decodeRecords(batch, source, line)
        line = nextLine
        if (records.length > 0) isEmpty = false
        yield records.filter(({ text }) => !text.startsWith('#'))
      }
    }
  } catch (error) {
    throw new CommandError(`${source} cannot be read: ${describeSystemError(error)}.`)
  } finally {
    terminal.progress('')
  }
  if (isEmpty && parseFileDescriptor(source) !== undefined) throw emptyPipeError(source)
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
      if (!json || (Array.isArray(json.items) && readTextField(json, 'kind').endsWith('List'))) return false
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
