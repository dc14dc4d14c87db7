/** Finds what other scripts and jobs pass to a script. It is not evaluated, but a diff must see when it changes. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { groupBy } from '../../base/group-by.ts'
import type { ChartFile } from '../../helm/model/types.ts'

/** The names in $A, ${A}, $(A) and ${{ matrix.a }}. */
const listReadNames = (text: string): string[] =>
  [...text.matchAll(/\$[{(]*\s*(?:\w+\.)?(\w+)/g)].map(([, name = '']) => name)

/** Each line, with its continuation lines and the items of its list. */
const splitStatements = (text: string): string[] => text.split(/(?<!\\\r?)\n(?!\s*- [^:\n]*$)/m)

/** Returns the statements that run the script, and those that assign a variable which it reads, directly or through others. */
export function describeCall(caller: ChartFile, script: ChartFile): string {
  const statements = splitStatements(caller.text()).filter(text => !/^\s*#/.test(text))
  const relevant = new Set(statements.filter(text => text.includes(fileNameOfPath(script.path))))
  if (relevant.size === 0) return ''
  const assignments = groupBy(statements, text => /^[\s-]*(?:export )?(\w+) *[:?+]?[:=]/.exec(text)?.[1])
  // The loop also visits the names that it adds.
  const names = new Set([script.text(), ...relevant].flatMap(listReadNames))
  for (const name of names)
    for (const text of assignments.get(name) ?? []) {
      relevant.add(text)
      for (const further of listReadNames(text)) names.add(further)
    }
  return [...relevant].map(text => text.trim()).join('\n')
}
