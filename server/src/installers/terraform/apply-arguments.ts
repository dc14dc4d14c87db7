/** Reads the words of a command that runs terraform plan or terraform apply. */

import { distinctBy } from '../../base/distinct-by.ts'
import { fileNameOfPath } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { nameVariable, type Symbols, splitWords } from '../commands/symbols.ts'

export interface ApplyArguments {
  /** The argument of -chdir, or ".". */
  folder: string
  /** The arguments of -var-file in their order, once for each branch that adds other ones. */
  pathLists: readonly (readonly string[])[]
  /** Terragrunt runs a module from another folder. */
  isTerragrunt: boolean
}

const PROGRAM = /^(?:terraform|tofu|terragrunt)(?:\.exe|:.*)?$|^\$(?:terraform|tofu|terragrunt|tf)\w*$/i
const BEFORE_VERB = /^(?:-|run(?:-all)?$)/
const FLAG_WITH_VALUE = /^--?(?:var(?:-file)?|target|exclude|replace|state(?:-out)?|backup|lock-timeout|parallelism)$/

function listPathLists(words: readonly string[], symbols: Symbols): string[][] {
  let lists: string[][] = [[]]
  for (const [at, word] of words.entries()) {
    const [flag, path = words[at + 1] ?? ''] = /^--?var-file(?:=(.*))?$/s.exec(word) ?? []
    const readBranch = (branch: string) => symbols.budget.nest(() => listPathLists(splitWords(branch), symbols))
    const options = flag ? [[path]] : distinctBy(symbols.sole(word)?.branches?.flatMap(readBranch) ?? [[]], String)
    lists = lists.flatMap(list => options.map(option => [...list, ...option]))
    if (lists.length > INPUT_LIMITS.installers.variants) throw new RangeError('too many branches')
  }
  return lists
}

/** The only operand of apply is a saved plan. A variable can also have flags, so its name decides. */
const hasSavedPlan = (words: readonly string[], symbols: Symbols): boolean =>
  words.some((word, at) => {
    if (FLAG_WITH_VALUE.test(words[at - 1] ?? '') || /^-|=/.test(word)) return false
    const isVariable = /^(?:\ue010\d+\ue011)*$/.test(word)
    return !isVariable || symbols.list(word).some(value => /plan/i.test(nameVariable(value)))
  })

/** Returns undefined unless the command reads variables. The program can follow any wrapper, such as "docker run". */
export function readApplyArguments(command: readonly string[], symbols: Symbols): ApplyArguments | undefined {
  const words = command.flatMap(word => (symbols.sole(word) ? splitWords(symbols.withDefaults(word)) : word))
  const names = words.map(word => {
    const unknown = symbols.sole(word)
    return unknown ? `$${nameVariable(unknown)}` : fileNameOfPath(word)
  })
  const verb = words.findIndex(word => word === 'plan' || word === 'apply')
  const program = names.slice(0, Math.max(verb, 0)).findLastIndex(name => PROGRAM.test(name))
  const [before, after] = [words.slice(program + 1, verb), words.slice(verb + 1)]
  if (program < 0 || !before.every(word => BEFORE_VERB.test(word) || symbols.sole(word))) return undefined
  if (words[verb] === 'apply' && hasSavedPlan(after, symbols)) return undefined
  return {
    folder: before.find(word => word.startsWith('-chdir='))?.slice('-chdir='.length) ?? '.',
    pathLists: listPathLists(after, symbols),
    isTerragrunt: /terragrunt/i.test(names[program] ?? ''),
  }
}
