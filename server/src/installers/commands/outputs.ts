/** Follows what the commands of a script write: edits of values files, and the output of "helm template". */

import { fileNameOfPath } from '../../base/file-names.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { listKeysOfValues } from '../other-tools/keys.ts'
import type { Unknown } from '../plan.ts'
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
      text: edits.join('\n'),
      keys: isLimited ? keys.flat() : undefined,
    },
  ]
}

const ONLY_DEFINITIONS = /CustomResourceDefinition|(?<!--include-|--skip-)crds\b/

/** The output of "helm template" is a release if it is applied. Returns what the next command of a pipeline reads. */
export function followOutput(
  piped: HelmCall | undefined,
  program: string,
  words: readonly string[],
  run: Run,
  scope: Scope,
) {
  // A filter can leave any part of the output.
  if (!applies(program, words))
    return piped && program !== 'tee'
      ? { ...piped, words: [...piped.words, '--show-only', [program, ...words].join(' ')] }
      : piped
  for (const path of words.map(word => word.replace(/^(?:-f|--filename)=?/, ''))) {
    const call = path === '-' ? piped : run.rendered.get(toAbsoluteInShell(path, scope))
    if (call && !ONLY_DEFINITIONS.test(call.words.join(' '))) run.calls.push(call)
  }
  return undefined
}
