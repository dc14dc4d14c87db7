/** Parses shell code, and maps its commands to their places in a file. */

import { type Command, type ParsedScript, parse } from 'unbash'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject, memoizeLast, once } from '../../base/memoize.ts'
import type { ChartFile, Origin } from '../../helm/model/types.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import type { Span } from '../../yaml/tree.ts'

export interface Script {
  /** Tells it from the other scripts of a job. */
  id: string
  tree: ParsedScript
  locate(command: Command): Origin
}

export const parseScriptFile = memoizeByObject((file: ChartFile): Script => {
  const text = file.text().replaceAll('\r\n', '\n')
  const starts = once(() => [lineStartsOf(text), lineStartsOf(file.text())] as const)
  const toFileOffset = (offset: number): number => {
    const [parsed, original] = starts()
    const line = lineAt(parsed, offset)
    return Math.min((original[line] ?? 0) + offset - (parsed[line] ?? 0), file.text().length)
  }
  return {
    id: file.path,
    tree: parse(text),
    locate: ({ pos, end }) => ({ file, start: toFileOffset(pos), end: toFileOffset(end) }),
  }
})

const parserOf = memoizeByObject((_: ChartFile) => memoizeLast(parse, INPUT_LIMITS.helmCommands.cachedScripts))

/** Parses code that a command gets as text. Backticks in it are more often quotes than commands. */
export const parseInnerScript = (code: string, outer: Script, command: Command): Script => ({
  id: `${outer.id} ${command.pos}`,
  tree: parse(code.replace(/`[^`]*`/g, '$_')),
  locate: () => outer.locate(command),
})

const findVerbs = (text: string): number[] =>
  [...text.matchAll(/(?<![\w-])(?:install|upgrade|template)\b/g)].map(match => match.index)

/**
 * Parses code that was expanded from a span of a file. Offsets do not survive YAML's folding or the expansion, so a
 * command is located by counting the words "install" and "upgrade" before it.
 */
export function parseEmbeddedScript(text: string, file: ChartFile, span: Span): Script {
  const written = file.text().slice(span.start, span.end)
  const verbs = once(() => [findVerbs(text), findVerbs(written)] as const)
  const locate = memoize((pos: number): Origin => {
    const [parsed, original] = verbs()
    const before = parsed[0] === undefined || parsed[0] >= pos ? 0 : lineAt(parsed, pos - 1) + 1
    const verb = parsed.length === original.length ? original[before] : undefined
    if (verb === undefined) return { file, start: span.start, end: span.end }
    const lineStart = written.lastIndexOf('\n', verb) + 1
    const line = /^([ \t]*)((?:.*\\\r?\n)*.*)/.exec(written.slice(lineStart))
    const start = span.start + lineStart + (line?.[1]?.length ?? 0)
    return { file, start, end: start + (line?.[2]?.length ?? 0) }
  })
  return { id: `${file.path} ${span.start}`, tree: parserOf(file)(text), locate: ({ pos }) => locate(pos) }
}
