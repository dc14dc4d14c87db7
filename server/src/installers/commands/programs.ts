/** Recognizes the programs that matter to a plan, and records what they do. */

import { fileNameOfPath } from '../../base/file-names.ts'
import type { ChartFile, Origin } from '../../helm/model/types.ts'
import type { Unknown } from '../plan.ts'
import type { Paths } from './paths.ts'
import type { Scope } from './scope.ts'
import { isKnown, nameVariable, ROOT, type Symbols, splitWords } from './symbols.ts'
import { dirname } from './words.ts'

/** The condition of a command in a string or field that nothing is seen to run. */
export const MAY_BE_TEXT = 'may be text'

export interface HelmCall {
  /** The arguments, without "install" or "upgrade". */
  words: readonly string[]
  folder: string
  origin: Origin
  guards: Scope['guards']
  /** In another language, the condition that it may depend on, or "". */
  condition: string | undefined
  /** HELM_NAMESPACE, if the file sets it. */
  namespace: string | undefined
  /** The context that an earlier command or a variable selects. */
  context: string | undefined
  kubeconfig: string | undefined
  /** The number of files that were written before it. */
  writes: number
}

export interface PackagedChart {
  /** An absolute path. */
  folder: string
  name: string
  version: string
  /** Set once it is pushed. */
  pushed?: { url: string; archive: string }
  guards: Scope['guards']
}

/** One evaluation of a script, a target or a job. */
export interface Run {
  symbols: Symbols
  paths: Paths
  calls: HelmCall[]
  /** The calls of "helm template", by the absolute path of their output, or by the key of the value that has it. */
  rendered: Map<string, HelmCall>
  packaged: PackagedChart[]
  repositories: Map<string, string>
  /** The absolute paths of the files that commands write, in that order. */
  writes: { path: string; edit: string | undefined }[]
  inputs: Set<ChartFile>
  /** The programs that it may source, or run as post-renderers. A diff lists a change to one that is not loaded. */
  programPaths: Set<string>
  /** The parts that can install anything, and that were not evaluated. */
  unread: Unknown[]
  /** The texts that decide its unknown values. They are not evaluated, but a diff must see when they change. */
  passed: Unknown[]
  assumptions: Set<string>
  createsCluster: boolean
  /** For each command of kind, k3d or minikube, the branches around it that its caller decides. */
  testClusterUses: Scope['guards'][]
  /** The last "kubectl config use-context". It is saved in a file, so it outlasts subshells and steps. */
  context?: { name: string; guards: Scope['guards']; kubeconfig: string | undefined } | undefined
  /** Gets every command with its absolute folder, for a reader of another program than Helm. */
  onCommand?(words: readonly string[], folder: string): void
}

export const createRun = (symbols: Symbols, paths: Paths): Run => ({
  symbols,
  paths,
  calls: [],
  rendered: new Map(),
  packaged: [],
  repositories: new Map(),
  writes: [],
  inputs: new Set(),
  programPaths: new Set(),
  unread: [],
  passed: [],
  assumptions: new Set(),
  createsCluster: false,
  testClusterUses: [],
})

/** Records each file that a path can mean, so that a diff lists its change even if it is not loaded. */
export function addProgramPaths(absolutePath: string, { paths, programPaths }: Run): void {
  for (const path of paths.starts.flatMap(start => paths.resolve(absolutePath, start) ?? [])) programPaths.add(path)
}

/** A script, a Make target or a CI job. */
export interface Job {
  name: string
  evaluate(run: Run): void
}

/** A prefilter for code. The subcommand can be unknown. */
export const HELM_COMMAND =
  /helm\b[\s\S]{0,500}?(?:\b(?:install|upgrade|template)\b|\ue000)|helm\w+\W+(?:install|upgrade)\b/i

/** A word in the name of a program that shows its arguments, as in log_info. It must be whole, because with_login runs them. */
const MESSAGE_WORD =
  /^(?:\w*echo\w*|print\w*|log(?:ger|info|warn|error)?|info|warn(?:ing)?|err(?:or)?|fail|fatal|die|debug|note|msg|message|usage|say|[ef]?grep|g?sed|g?awk)$/i

/** Another program that does not run its arguments, or a word of a sentence. */
const NO_WRAPPER = /^(?:cat|tee|read|git|gh|Write-\w+)$|^[A-Z][a-z]*$|[.:,)]$/

/** As in log_and_run and runOrFail. */
export const RUNNER = /run(?!time|ning)|exec|call|spawn|system|retry|cmd|command/i

export function mayRunArguments(program: string): boolean {
  const words = program.split(/[_:.-]+|(?<=[a-z])(?=[A-Z])/)
  // "Run" and "Call" also start the sentences of a usage text.
  if ((words.length > 1 && RUNNER.test(program)) || /^retry$/i.test(program)) return true
  return !NO_WRAPPER.test(program) && !words.some(word => MESSAGE_WORD.test(word))
}

/** The name of a program. A variable such as $HELM stands for its program, even if a command looks up its path. */
export function nameProgram(word: string, symbols: Symbols): string {
  const name = fileNameOfPath(symbols.withDefaults(word))
  const unknown = symbols.sole(name)
  const variable =
    unknown && /^(helm|kind|k3d|minikube|sudo)3?(?:_?(?:bin|binary|cmd|path|exe))?$/i.exec(nameVariable(unknown))
  return (
    variable?.[1]?.toLowerCase() ?? name.replace(/^(?:microk8s\.)?(helm|kind)(?:3|\.exe|[-:]v?[\d\ue010].*)?$/, '$1')
  )
}

/** Removes wrappers such as "sudo -E" and "aws-vault exec prod --": the words before a command that matters. */
export function unwrap(command: readonly string[], symbols: Symbols, isFunction: (name: string) => boolean): string[] {
  const [first = '', ...rest] = command
  const words =
    symbols.sole(first)?.fallback !== undefined ? [...splitWords(symbols.withDefaults(first)), ...rest] : [...command]
  if (/^(?:eval|exec|command)$/.test(first) && !rest[0]?.startsWith('-')) return unwrap(rest, symbols, isFunction)
  for (const [at, word] of words.entries()) {
    const program = nameProgram(word, symbols)
    if (at === 0 && (isFunction(word) || !mayRunArguments(program))) break
    if (/^(?:echo|printf)$|:$/.test(word)) break
    const after = /^(?:helm|kind|k3d|minikube|make|g?sed|yq|kubectl)$/.test(program) ? words.slice(at + 1) : []
    const isHelm =
      program === 'helm' &&
      /^(?:install|upgrade|template|repo|package|push)$/.test(after[findSubcommand(after, symbols)] ?? '')
    if (isHelm || createsCluster(program, after) || editsInPlace(program, after) || applies(program, after))
      return words.slice(at)
  }
  return words
}

export const applies = (program: string, words: readonly string[]): boolean =>
  /^(?:kubectl|oc|\ue010\d+\ue011)$/.test(program) &&
  words.some(word => /^(?:apply|create|replace)$/.test(word)) &&
  !words.some(word => /^--dry-run(?!=none)/.test(word))

/** The usual names of Make targets that create a cluster. The Makefile is not read for a script or job. */
const CLUSTER_TARGET =
  /^(?:(?:kind|k3d|minikube)[-_](?:up|create|start)|(?:create|setup|start)[-_](?:kind|k3d|minikube))(?:[-_]cluster)?$/

export function createsCluster(program: string, words: readonly string[]): boolean {
  if (program === 'make') return words.some(word => CLUSTER_TARGET.test(word))
  if (program === 'minikube') return words.includes('start')
  return (program === 'kind' || program === 'k3d') && words.includes('create') && words.includes('cluster')
}

export const editsInPlace = (program: string, words: readonly string[]): boolean =>
  /^(?:g?sed|yq)$/.test(program) && words.some(word => /^(?:-[a-zE]?i|--in-?place)/.test(word))

/** The index of Helm's subcommand, which can follow global flags and the plugin "secrets". */
export function findSubcommand(words: readonly string[], symbols: Symbols): number {
  let at = 0
  for (let word = words[0]; word !== undefined; word = words[++at]) {
    if (/^(?:-n|--namespace|--kube-[a-z-]+|--kubeconfig|--(?:registry|repository)-[a-z]+)$/.test(word)) at++
    else if (!word.startsWith('-') && word !== 'secrets' && !symbols.sole(word)) break
  }
  return at
}

export function addRepository(words: readonly string[], run: Run): void {
  const at = words.findIndex(word => /^(?:https?|oci):\/\//.test(run.symbols.withDefaults(word)))
  const name = words
    .slice(0, at)
    .findLast((word, i) => !word.startsWith('-') && !/^--(?:username|password)$/.test(words[i - 1] ?? ''))
  if (at > 0 && name) run.repositories.set(run.symbols.withDefaults(name), run.symbols.withDefaults(words[at] ?? ''))
}

/** The output of the programs that scripts use to find their folders. */
export function predictOutput(
  program: string,
  words: readonly string[],
  toAbsolute: (path: string) => string,
): string | undefined {
  const [operand, second] = words.filter(word => !word.startsWith('-'))
  if (program === 'pwd') return toAbsolute('.').replace(/\/\.$/, '')
  if (program === 'git') return words.includes('--show-toplevel') ? ROOT : undefined
  if (program === 'echo') return words[0]?.match(/^-[ne]+$/) ? undefined : words.join(' ')
  if (operand === undefined || second !== undefined) return undefined
  if (program === 'dirname' && operand.includes('/')) return dirname(operand)
  if (program === 'dirname' && isKnown(operand)) return '.'
  if (program === 'basename' && /(?:^|\/)\w[\w.-]*\/?$/.test(operand)) return fileNameOfPath(operand.replace(/\/$/, ''))
  if ((program === 'which' || program === 'command') && operand.startsWith('helm')) return operand
  return /^(?:realpath|g?readlink)$/.test(program) ? toAbsolute(operand) : undefined
}
