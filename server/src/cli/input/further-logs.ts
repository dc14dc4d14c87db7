/** A shell replaces a pattern after --log or --requests by several words, which then look like the paths of manifests. */

import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileNameOfPath, isGoFile, isInstallerFileName, isYamlFileName } from '../../base/file-names.ts'
import { readLogParts } from '../../node/audit-log/log-parts.ts'
import { NO_EVENTS } from '../../node/audit-log/read-log.ts'
import { describeSystemError } from '../../node/files/read-file.ts'
import { stringifyIfPossible } from '../../request/document/envelope.ts'
import { isOfLogService } from '../../request/document/log-services.ts'
import { readDocumentRequests } from '../../request/document/parse.ts'
import { listLogRecords, mentionsAuditEvent, parseJsonObject } from '../../request/document/split-log.ts'
import { readJsonFlow } from '../../request/flow/json.ts'
import { readHubbleFlows } from '../../request/flow/parse.ts'
import { LINE_VERBS } from '../../request/line/verb-line.ts'
import { isRequestMapping, type JsonObject } from '../../request/model/value.ts'
import { isErrorText, parseRequest } from '../../request/parse-request.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { streamWithProgress } from './audit-log.ts'

type LogOption = 'log' | 'requests'

/** "other" is text with neither a log's records nor a manifest. */
type Content = 'log' | 'input' | 'other'

/** Adds the words whose content is a log to the files of an option, and returns the other words as `paths`. */
export async function separateLogs(
  option: LogOption,
  given: readonly string[] | undefined,
  words: readonly string[],
  terminal: Terminal,
): Promise<{ logs: string[] | undefined; paths: string[] }> {
  if (!given) return { logs: undefined, paths: [...words] }
  const logs = new Set(given)
  const paths: string[] = []
  for (const word of words) {
    const content = mayBeLog(word, terminal) ? await readContent(word, option, terminal) : 'input'
    // Its events can be in another format. A pod's log, in contrast, often has no request.
    if (content === 'other' && option === 'log' && /\.(?:log|jsonl|gz)\b/.test(fileNameOfPath(word)))
      throw new CommandError(`${word} ${NO_EVENTS}`)
    if (content === 'log') logs.add(word)
    else paths.push(word)
  }
  return { logs: [...logs], paths }
}

/** Scripts and programs can quote requests and errors. A pipe can only be read once. */
function mayBeLog(word: string, { cwd }: Terminal): boolean {
  if (isInstallerFileName(word) || isGoFile(word)) return false
  return parseFileDescriptor(word) === undefined && isFile(resolve(cwd, word))
}

/** A path that cannot be read is reported later, as a PATH. */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

/** Reads a file up to the first record that tells what it is. An empty file is a log that has just been rotated. */
async function readContent(file: string, option: LogOption, terminal: Terminal): Promise<Content> {
  let isEmpty = true
  try {
    for await (const part of readLogParts(streamWithProgress(file, terminal))) {
      const text = part.toString()
      if (isEmpty && text.startsWith('#!')) return 'input'
      for (const { start, end } of listLogRecords(text)) {
        const record = text.slice(start, end).trim()
        if (record.startsWith('#')) continue
        const content = isEmpty ? classifyFirstRecord(record, file, option) : classifyRecord(record, option)
        if (content !== 'other') return content
        isEmpty = false
      }
    }
  } catch (error) {
    throw new CommandError(`${file} cannot be read: ${describeSystemError(error)}.`)
  } finally {
    terminal.progress('')
  }
  if (isYamlFileName(file)) return 'input'
  return isEmpty ? 'log' : 'other'
}

/** An audit event can have the same keys, and a line of a controller's log can have an apiVersion. */
const isJsonManifest = (json: JsonObject): boolean =>
  'apiVersion' in json && json.kind !== 'Event' && ('metadata' in json || 'rules' in json)

/** A key, an item, a document marker or a template action. */
const YAML_START = /^(?:[^\s{]+:(?:\s|$)|-|\{\{)/

/** Values and charts can quote requests and errors, so only the start of a YAML file counts. */
function classifyFirstRecord(text: string, file: string, option: LogOption): Content {
  const isYaml = isYamlFileName(file)
  if (isYaml && YAML_START.test(text)) return 'input'
  const content = classifyRecord(text, option)
  if (content !== 'other') return content
  // A request with a mistake must be reported, like one in the first file.
  if (option === 'requests' && (LINE_VERBS.has(text.split(/\s/, 1)[0] ?? '') || /^kubectl |\s--as[ =]/.test(text)))
    return 'log'
  return isYaml ? 'input' : 'other'
}

function classifyRecord(text: string, option: LogOption): Content {
  const json = parseJsonObject(text)
  // A List can have manifests, reviews or events.
  const [item] = json?.apiVersion && Array.isArray(json.items) ? json.items : []
  if (isRequestMapping(item)) return classifyRecord(stringifyIfPossible({ ...item, items: undefined }), option)
  const document = json && readDocumentRequests(json)
  const isRequest = document !== undefined && 'requests' in document
  const isObject = json ? isJsonManifest(json) : /^apiVersion: /.test(text)
  if (isObject && !isRequest) return 'input'
  if (mentionsAuditEvent(text) || (json && isOfLogService(json))) return 'log'
  if (option === 'log') return 'other'
  const isFlow = json ? readJsonFlow(json) !== undefined : readHubbleFlows(text).length > 0
  return isRequest || isFlow || isErrorText(text) || 'requests' in parseRequest(text, undefined, '') ? 'log' : 'other'
}
