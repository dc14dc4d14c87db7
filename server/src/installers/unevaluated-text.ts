/** Searches the text of pipelines and programs that are not evaluated. */

import { INPUT_LIMITS } from '../base/limits.ts'
import { memoizeByObject } from '../base/memoize.ts'
import type { ChartFile, Origin } from '../helm/model/types.ts'

/** A here-document that is only printed. */
export const HELP_TEXT = /\bcat <<-? ?["']?(\w+)["']?(?: 1?>&2)?\r?\n[\s\S]*?(?:\n[ \t]*\1\b|$)/g

/** Keeps the offsets. */
export const blankCommentLines = (text: string): string =>
  text.replace(/^[ \t]*(?:#|\/\/).*/gm, line => ' '.repeat(line.length))

/** Each line, with its continuation lines and the fields that give a named variable or parameter its value. */
export const splitLogicalLines = (text: string): string[] =>
  text.split(/(?<![\\`^,([]\r?)\n(?! +(?:value|default|type|description|displayName):|[ \t]*--?\w)/)

/** The last name in $A, ${env.A}, $(A), ${{ parameters.a }} and << pipeline.parameters.a >>. */
const listReadVariables = (text: string): string[] =>
  Array.from(text.matchAll(/(?:\$[{([]{0,2}|<<|\{\{) ?\.?(?:\w+[.:]){0,4}(\w+)/g), ([, name = '']) => name)

/** Adds the lines of a file that can define the variables in some of its texts, so that a diff sees when one changes. */
export function describeWithDefinitions(texts: readonly string[], fileText: string): string {
  const names = new Set(texts.flatMap(listReadVariables))
  const lines = names.size > 0 ? splitLogicalLines(blankCommentLines(fileText)) : []
  const mentions = Map.groupBy(
    lines.flatMap(line => Array.from(new Set(line.match(/(?<!\$[{(]?)\b\w+/g)), word => ({ word, line }))),
    ({ word }) => word,
  )
  const relevant = new Set(texts)
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const { line } of mentions.get(name) ?? []) {
      if (relevant.has(line)) continue
      relevant.add(line)
      for (const further of listReadVariables(line)) names.add(further)
    }
  return Array.from(relevant, text => text.trim()).join('\n')
}

/** Splits a pipeline into its jobs, or a Makefile into its rules. */
export const splitJobs = (text: string, path: string): string[] =>
  text.split(path.includes('.github/') ? /^(?= {2}[\w-]+:)/m : /^(?=[\w%/.-]+:(?!=))/m)

const EXPORT =
  /(?:\bexport +(\w+) *[:?]?= *|(?<=(?:^|[{,]) {0,40})([A-Z]\w*): +)["']?([\w./-]+)["']?(?= *(?:[,;&}#\r]|$))/gm

const listExports = (text: string) =>
  Map.groupBy(blankCommentLines(text).matchAll(EXPORT), ([, ofShell, ofYaml = '']) => ofShell ?? ofYaml)

const listSharedExports = memoizeByObject((jobs: readonly string[]) =>
  listExports(jobs.filter(part => !/^\s*(?:steps|script):|^\t/m.test(part)).join('')),
)

/** The literal variables that a job or its file exports. If it exports one several times, each value is a row. */
export function listExportedVariables(
  job: string,
  jobs: readonly string[],
  isCaller: (step: string) => boolean,
): ReadonlyMap<string, string>[] {
  // The field env of a step is only for that step.
  const steps = job.split(/^(?= *- )/m).filter((step, at) => at === 0 || !/\benv:/.test(step) || isCaller(step))
  const variables = [...new Map([...listSharedExports(jobs), ...listExports(steps.join(''))])]
  const count = Math.min(INPUT_LIMITS.installers.variants, Math.max(1, ...variables.map(([, { length }]) => length)))
  return Array.from(
    { length: count },
    (_, at) => new Map(variables.map(([name, matches]) => [name, (matches[at] ?? matches.at(-1))?.[3] ?? ''])),
  )
}

/** Finds the first of some texts that a file has outside of its comments. The fallback is the start of the file. */
export function locateText(file: ChartFile, ...texts: string[]): Origin {
  const code = blankCommentLines(file.text())
  const match = texts.find(text => text !== '' && code.includes(text)) ?? ''
  const start = code.indexOf(match)
  return { file, start, end: start + match.length }
}

/** A long command has one flag in each line. The fallback is the whole command. */
export function locateInCommand(command: Origin, text: string): Origin {
  const at = text === '' ? -1 : command.file.text().slice(command.start, command.end).indexOf(text)
  return at < 0 ? command : { file: command.file, start: command.start + at, end: command.start + at + text.length }
}
