import type { Position } from '../../../api/text.ts'
import { ANSWER_WORDS } from '../../../config/expectations.ts'
import { settings } from '../../../config/settings.ts'
import { TARGET_EXAMPLES } from '../../../config/targets.ts'
import { parseRequest } from '../../../request/parse-request.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { findAnsweringAnalyzers } from '../../query/answers.ts'
import { listRequestExamples } from '../request-examples.ts'
import type { Completion } from './completion.ts'

/** Returns the completions in .whichrule.yaml: its keys, those of a target, and the requests and answers under "expect". */
export function completeInConfiguration(
  { document, line: firstLine }: StreamDocument,
  position: Position,
  options: FeatureOptions,
): Completion[] {
  const linesAbove = document.text.split(/\r?\n/).slice(0, position.line - firstLine + 1)
  const typed = linesAbove.pop()?.slice(0, position.character) ?? ''
  const complete = (word: string, kind: Completion['kind'], label: string, newText: string): Completion => {
    const start = { ...position, character: position.character - word.length }
    return { label, kind, newText, range: { start, end: position } }
  }
  const [, indent = '', dash, text = ''] = /^( *)(- +)?(.*)$/.exec(typed) ?? []
  const parents = listParentKeys(linesAbove, indent.length + (dash ? 1 : 0))
  if (!dash) return /^\w*$/.test(text) ? listKeys(parents).map(key => complete(text, 'field', key, `${key}:`)) : []
  if (parents.at(-1) !== 'expect') return []
  const [, request, word = ''] = /^["']?(.*)=> +(\w*)$/.exec(text) ?? []
  if (request !== undefined) return listAnswers(request).map(answer => complete(word, 'value', answer, answer))
  const examples = listRequestExamples(options.snapshot?.written().policies ?? [], options)
  return examples.map(example => complete(text, 'value', example, `${example} => `))
}

/** Lists the keys that a column is nested in, outermost first. It reads lines, because the last one is half typed. */
function listParentKeys(lines: readonly string[], column: number): string[] {
  const keys: string[] = []
  let childColumn = column
  for (const line of lines.toReversed()) {
    const [, indent, key] = /^( *)([^\s#-][^#]*?):\s*(?:#.*)?$/.exec(line) ?? []
    if (indent === undefined || key === undefined || indent.length >= childColumn) continue
    keys.unshift(key)
    childColumn = indent.length
  }
  return keys
}

function listKeys(parents: readonly string[]): string[] {
  if (parents.length === 0) return Object.keys(settings)
  return parents.length === 2 && parents[0] === 'targets' ? Object.keys(TARGET_EXAMPLES) : []
}

function listAnswers(text: string): string[] {
  const parsed = parseRequest(text)
  const [request] = 'requests' in parsed ? parsed.requests : []
  const kinds = request ? findAnsweringAnalyzers(request).toReversed() : (['rbac'] as const)
  return [...new Set(kinds.flatMap(kind => ANSWER_WORDS[kind]))]
}
