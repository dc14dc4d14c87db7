import { unzipped } from '../../node/audit-log/gzip.ts'
import { transcodeToUtf8 } from '../../node/files/decode.ts'
import { describeSystemError } from '../../node/files/read-file.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { streamWithProgress } from './audit-log.ts'
import { emptyPipeError } from './text-file.ts'

export interface NumberedLine {
  /** Counted from 1. */
  number: number
  text: string
}

/**
 * Streams the lines of a file or pipe, except empty lines and # comments. The input can be gzipped, and in UTF-16.
 * Each batch has the lines that have arrived so far, because awaiting each line is slow.
 */
export async function* readLineBatches(source: string, terminal: Terminal): AsyncGenerator<NumberedLine[]> {
  let number = 0
  let isEmpty = true
  try {
    for await (const texts of splitLines(transcodeToUtf8(unzipped(streamWithProgress(source, terminal))))) {
      const lines = texts.map(text => ({ number: ++number, text: text.trim() })).filter(({ text }) => text !== '')
      if (lines.length > 0) isEmpty = false
      yield lines.filter(({ text }) => !text.startsWith('#')).map(unquoteLine)
    }
  } catch (error) {
    throw new CommandError(`${source} cannot be read: ${describeSystemError(error)}.`)
  } finally {
    terminal.progress('')
  }
  if (isEmpty && parseFileDescriptor(source) !== undefined) throw emptyPipeError(source)
}

/** Among JSON objects, a one-line request can be a JSON string. */
function unquoteLine(line: NumberedLine): NumberedLine {
  if (!line.text.startsWith('"')) return line
  try {
    return { ...line, text: String(JSON.parse(line.text)) }
  } catch {
    return line
  }
}

const LINE_FEED = 10

/**
 * Yields the lines that each chunk completes. Only line feeds end a line, because JSON strings can contain other line
 * separators. Lines are decoded one by one, because a substring would keep its whole chunk in memory.
 */
async function* splitLines(stream: AsyncIterable<Buffer>): AsyncGenerator<string[]> {
  /** The parts of an incomplete line. They are joined only once, because a line can have many chunks. */
  const parts: Buffer[] = []
  for await (const chunk of stream) {
    const lines: string[] = []
    let start = 0
    for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
      if (parts.length === 0) lines.push(chunk.toString('utf8', start, end))
      else lines.push(Buffer.concat([...parts.splice(0), chunk.subarray(0, end)]).toString())
      start = end + 1
    }
    parts.push(chunk.subarray(start))
    yield lines
  }
  yield [Buffer.concat(parts).toString()]
}
