/** Follows what the commands of a script write: edits of values files, and the output of "helm template". */

import { fileNameOfPath } from '../../base/file-names.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { listKeysOfValues } from '../other-tools/keys.ts'
import type { Unknown } from '../plan.ts'
import { blankCommentLines, locateText } from '../unevaluated-text.ts'
import { childAt, parseJobFile, scalarTextOf } from './job-yaml.ts'
import type { HelmCall, Run } from './programs.ts'
import { applies, editsInPlace } from './programs.ts'
import type { Scope } from './scope.ts'
import { toAbsoluteInShell } from './variables.ts'

/** `edit` is the command that changes the file in place. Without it, the whole file is written. */
export function noteWrite(path: string, edit: string | undefined, run: Run, scope: Scope): void {
  run.writes.push({ path: scope.symbols.withDefaults(toAbsoluteInShell(path, scope)), edit })
}

export function noteEdits(program: string, words: readonly string[], run: Run, scope: Scope): void {
  if (program === 'cp' || program === 'mv') noteWrite(words.at(-1) ?? '', undefined, run, scope)
  if (!editsInPlace(program, words)) return
  const edit = scope.symbols.describe(words.filter(word => !/\.ya?ml$/.test(word)).join(' '))
  for (const word of words) noteWrite(word, edit, run, scope)
}

/** Returns what earlier commands can have changed in a values file. An edit only changes the keys whose name or value it has. */
export function findEarlierWrite(file: ChartFile, call: HelmCall, start: string, { writes, paths }: Run): Unknown[] {
  const edits = writes
    .slice(0, call.writes)
    .filter(({ path }) => paths.resolve(path, start) === file.path)
    .map(({ edit }) => edit)
  if (edits.length === 0) return []
  const { root } = parseJobFile(file)
  const keys = edits.map(edit => {
    const words: string[] = edit?.match(/[\w-]{3,}/g) ?? []
    const hasWord = (text = '') => text.split(/[^\w-]+/).some(word => words.includes(word))
    const isMeant = (steps: string[]) => hasWord(steps.at(-1)) || hasWord(scalarTextOf(childAt(root, ...steps)))
    const ofYq = Array.from(edit?.matchAll(/(?<![\w/*])\.([A-Za-z][\w.-]*)/g) ?? [], ([, key = '']) => key)
    return ofYq.length > 0 ? ofYq : listKeysOfValues(root).filter(key => isMeant(key.split('.')))
  })
  const isLimited = keys.every(({ length }) => length > 0)
  return [
    {
      title: `a command that writes ${fileNameOfPath(file.path)}`,
      origin: locateText(call.origin.file, fileNameOfPath(file.path)),
      why: 'not-evaluated',
      text: edits.join('\n'),
      keys: isLimited ? keys.flat() : undefined,
    },
  ]
}

const ONLY_DEFINITIONS = /CustomResourceDefinition|(?<!--include-|--skip-)crds\b/

function addApplied(call: HelmCall | undefined, { calls }: Run): void {
  if (call && !calls.includes(call) && !ONLY_DEFINITIONS.test(call.words.join(' '))) calls.push(call)
}

/** Finds the "helm template" whose output is in a variable, a file or a folder. */
function findRendered(word: string, { rendered }: Run, scope: Scope): HelmCall | undefined {
  if (rendered.size === 0) return undefined
  const path = `${toAbsoluteInShell(word, scope)}/`
  return (
    rendered.get(scope.symbols.sole(word)?.key ?? '') ??
    [...rendered].find(([output]) => path.startsWith(`${output}/`))?.[1]
  )
}

/** The output of "helm template" is a release if it is applied. Returns what the next command of a pipeline reads. */
export function followOutput(
  piped: HelmCall | undefined,
  program: string,
  words: readonly string[],
  run: Run,
  scope: Scope,
) {
  const named = words.flatMap(word => findRendered(word.replace(/^(?:-f|--filename)=?/, ''), run, scope) ?? [])
  if (applies(program, words)) {
    for (const call of [...named, ...(words.some(word => /^(?:-f|--filename=)?-$/.test(word)) ? [piped] : [])])
      addApplied(call, run)
    return undefined
  }
  const call = piped ?? named[0]
  if (!call || /^(?:tee|cat|echo|printf)$/.test(program)) return call
  // A filter can leave any part of the output.
  return { ...call, words: [...call.words, '--show-only', [program, ...words].join(' ')] }
}

/** Another rule or piece of the same file can apply what this one has saved. */
export function addAppliedOutputs(file: ChartFile, run: Run): void {
  const lines = run.rendered.size > 0 ? blankCommentLines(file.text()).split('\n') : []
  const commands = lines
    .map(line => line.split(/[\s"'=]+/))
    .filter(words => words.includes('kubectl') && applies('kubectl', words))
  const steps = new Set(commands.flat().flatMap(word => word.split('/')))
  for (const [path, call] of run.rendered)
    if (steps.has(fileNameOfPath(path)) || steps.has('$<') || steps.has('$^')) addApplied(call, run)
}
