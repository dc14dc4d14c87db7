/** Finds what other scripts and jobs pass to a script. A diff must see when that changes. */

import {
  fileNameOfPath,
  folderOfPath,
  isScriptFileName,
  isTerraformFile,
  mayHaveShebang,
  toTypedPath,
} from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { HELM_IN_YAML } from './yaml-code.ts'

export const isMakefile = ({ path }: ChartFile): boolean => /(?:^|\/)(?:GNUm|M|m)akefile$|\.mk$/.test(path)

/** Code, or YAML that is not documentation. A Kubernetes object only counts if it has a helm command. */
export const mayHaveCommands = memoizeByObject(
  (file: ChartFile): boolean =>
    file.unreadReason === undefined &&
    (/\.ya?ml$/.test(file.path)
      ? !/(?:^|\/)(?:docs?|ISSUE_TEMPLATE)\/|(?:^|\/)values[^/]*$/.test(file.path) &&
        (!/^apiVersion:/m.test(file.text()) || HELM_IN_YAML.test(file.text()))
      : isScriptFileName(toTypedPath(file)) || isTerraformFile(file.path)),
)

export const MAKE = /(?:(?<![\w/.-])make|\$[({]MAKE[)}]) /

/** The end of a folder, or the place of a command with any variables and flags before it. */
const BEFORE_CALL =
  /[/\\]$|(?:^[\s@-]*|[;&|(] *|\b(?:run|script): +|\b(?:(?:ba|z|da|k)?sh|exec|then|do) +)(?:(?:\w+=\S*|-\w+) +)*["']?$/

/** Only the end of a long line is searched, so that many mentions in it take linear time. */
const CALL_PREFIX_LENGTH = 200

/** Whether a script's name between two texts stands for it. A name such as "deploy" is also that of jobs, stages and folders. */
export function isScriptMention(script: ChartFile, before: string, after: string): boolean {
  if (!mayHaveShebang(script.path)) return true
  return !/^[\w./:-]/.test(after) && BEFORE_CALL.test(before.slice(-CALL_PREFIX_LENGTH).replace(/^.*\n/s, ''))
}

export function mentionsScript(text: string, script: ChartFile): boolean {
  // Nobody writes the name of these files to call them.
  if (isMakefile(script)) return MAKE.test(text)
  if (/(?:^|\/)justfile$/i.test(script.path)) return /(?:^[\s@-]*|[:;&|] *|["'])just [\w-]/m.test(text)
  if (/(?:^|\/)Taskfile\.ya?ml$/.test(script.path)) return /(?:^[\s@-]*|[:;&|] *|["'])task [\w-]/m.test(text)
  if (/(?:^|\/)action\.ya?ml$/.test(script.path))
    return text.includes('uses: ./') && text.includes(`/${fileNameOfPath(folderOfPath(script.path))}`)
  const parts = text.split(fileNameOfPath(script.path))
  return parts.slice(1).some((after, at) => isScriptMention(script, parts[at] ?? '', after))
}

/** The names in $A, ${A}, $(A), $env:A, %A%, ${{ matrix.a }} and $[[ inputs.a ]]. */
const listReadNames = (text: string): string[] =>
  [...text.matchAll(/\$[{([]*\s*(?:\w+\.|env:)?(\w+)|%(\w+)%/gi)].map(([, name, ofCmd]) => name ?? ofCmd ?? '')

/** Each line, with its continuation lines, the items of its list, and the value of a GitLab variable or input. */
const splitStatements = (text: string): string[] =>
  text.split(/(?<![\\`^]\r?)\n(?!\s*- [^:\n]*$| +(?:value|default):)/m)

/** The entries of flow mappings, as in `env: {A: b, C: d}`. */
const listFlowEntries = (text: string): string[] =>
  text.match(/(?<=[{,] {0,8})["']?\w+["']?: (?:"[^"]*"|'[^']*'|\$\{\{[^{}]*\}\}|\$?\{[^{}]*\}|[^,{}])*/g) ?? []

/**
 * Returns the statements that run the script, and those that assign a variable which it reads, directly or through others.
 * `parts` are the files that share their variables, as those of a GitLab pipeline do.
 */
export function describeCall(parts: readonly ChartFile[], script: ChartFile): string {
  const statements = parts.flatMap(part => splitStatements(part.text())).filter(text => !/^\s*#/.test(text))
  const relevant = new Set(statements.filter(text => mentionsScript(text, script)))
  if (relevant.size === 0) return ''
  const assignments = Map.groupBy(
    [...statements, ...statements.flatMap(listFlowEntries)],
    text => /^[\s-]*(?:export |set |\$(?:env:)?)?["']?(\w+)["']? *[:?+]?[:=]/i.exec(text)?.[1],
  )
  // The loop also visits the names that it adds.
  const names = new Set([script.text(), ...relevant].flatMap(listReadNames))
  for (const name of names)
    for (const text of assignments.get(name) ?? []) {
      relevant.add(text)
      for (const further of listReadNames(text)) names.add(further)
    }
  return [...relevant].map(text => text.trim()).join('\n')
}
