/** Finds the variables that a caller passes to a script, to make or to a child pipeline. */

import { distinctBy } from '../../base/distinct-by.ts'
import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import type { InstallerFiles } from '../plan.ts'
import { listExportedVariables, splitJobs } from '../unevaluated-text.ts'
import { isMakefile, MAKE, mayHaveCommands, mentionsScript } from './callers.ts'
import { toSuffix } from './release.ts'
import type { Symbols } from './symbols.ts'
import { CREATES_CLUSTER } from './yaml-code.ts'

/** A line that runs a script or make, with the variables that it passes. One with an unknown value is undefined. */
export interface Caller {
  words: readonly string[]
  variables: ReadonlyMap<string, string | undefined>
}

const WORD = /(?:"[^"]*"|'[^']*'|\$\{\{[^{}]*\}\}|\$\([^()]*\)|[^\s;&|])+|[;&|]/g

/** The defaults in ${A:-b}, ${A:=b} and make's "A ?= b", which the caller's environment replaces. */
const listDefaults = memoizeByObject(
  (file: ChartFile) =>
    new Map(
      Array.from(file.text().matchAll(/\b(\w+)(?::[-=]| *\?= *)["']?([^\s"'}]+)/g), ([, name, value]) => [name, value]),
    ),
)

/** Returns the commands that pass variables in a file, unless it or the rule around them is for a test. */
function listPassingCommands(file: ChartFile, callee: ChartFile, { isForTest }: InstallerFiles): Caller[] {
  if (!mentionsScript(file.text(), callee)) return []
  const parts = isMakefile(file) ? file.text().split(/^(?=[\w%/.-]+ *:(?!=))/m) : [file.text()]
  const jobs = splitJobs(file.text(), file.path)
  const defaults = file === callee ? undefined : listDefaults(callee)
  return parts
    .filter(part => !CREATES_CLUSTER.test(part) && !isForTest?.(`${file.path}@${/^[\w-]+(?=:)/.exec(part)?.[0] ?? ''}`))
    .flatMap(part => splitJobs(part, file.path))
    .filter(job => mentionsScript(job, callee))
    .flatMap(job => {
      const calls = listCalls(job, callee)
      return listExportedVariables(job, jobs, step => mentionsScript(step, callee)).flatMap(exported => {
        const replaced = [...exported].filter(([name, value]) => (defaults?.get(name) ?? value) !== value)
        return calls.map(({ words, variables }) => ({ words, variables: new Map([...replaced, ...variables]) }))
      })
    })
    .filter(({ variables }) => variables.size > 0)
}

const listCalls = (code: string, callee: ChartFile): Caller[] =>
  code
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .filter(line => !/^\s*#|\b(?:echo|printf)\b|##/.test(line) && mentionsScript(line, callee))
    .flatMap(line => (line.match(WORD) ?? []).join('\0').split(/\0[;&|]\0/))
    .flatMap(command => {
      const words = command.split('\0')
      const at = words.findIndex(word =>
        isMakefile(callee) ? MAKE.test(`${word} `) : word.includes(fileNameOfPath(callee.path)),
      )
      if (at < 0) return []
      const passed = isMakefile(callee) ? words.slice(at) : words.slice(0, at)
      const variables = passed.flatMap(word => {
        const [, name, value = ''] = /^@?(\w+)=(.*)$/.exec(word.replace(/["']/g, '')) ?? []
        return name && !value.includes(name) ? [[name, /[$`{]/.test(value) ? undefined : value] as const] : []
      })
      return { words, variables: new Map(variables) }
    })

export const listCallers = memoizeByObject((files: InstallerFiles) =>
  memoize((callee: ChartFile): Caller[] =>
    files.files
      .filter(file => !file.unreadReason && (file === callee ? isMakefile(file) : mayHaveCommands(file)))
      .filter(file => !isMakefile(callee) || file === callee || mayRunMakeIn(file, folderOfPath(callee.path), files))
      .flatMap(file =>
        distinctBy(listPassingCommands(file, callee, files), each => `${each.words} ${[...each.variables]}`),
      ),
  ),
)

/** Another Makefile runs its own targets, unless it names the folder. */
const mayRunMakeIn = (file: ChartFile, folder: string, { root }: InstallerFiles): boolean =>
  folder.length <= root.length ? !isMakefile(file) : file.text().includes(fileNameOfPath(folder))

/** The suffix of a run without a caller. */
export const BY_HAND = 'default'

/** Each caller is a way to run the job, and so is a call by hand. They are only told apart if a name, a path or a flag needs that. */
export function readPassed(callers: readonly Caller[], symbols: Symbols): [name: string, value: string][] {
  const chosen = symbols.chosen('caller')
  if (chosen !== undefined)
    return Array.from(callers[Number(chosen)]?.variables ?? [], ([name, value]) => [
      name,
      value ?? symbols.variable(name),
    ])
  return [...new Set(callers.flatMap(({ variables }) => [...variables.keys()]))].map(name => {
    // A value can be a secret, so it is only in a target's name if the release shows it anyway.
    const ofCallers = callers.map(({ variables }) => ({
      suffix: /^\w[\w-]*$/.exec(toSuffix(variables.get(name) ?? ''))?.[0] ?? 'called',
      safeSuffix: 'called',
      mayAddFlags: true,
    }))
    const options = [...ofCallers, { suffix: BY_HAND }].map((each, at) => ({ ...each, choices: { caller: `${at}` } }))
    return [name, symbols.create({ key: `$${name}`, title: `$${name}`, branches: [], split: { options } })]
  })
}
