/**
 * Runs the shell code of each language and tool without a reader. Each expression of the other language is an unknown value, and
 * each piece of code runs by itself.
 */

import { fileNameOfPath, toTypedPath } from '../../base/file-names.ts'
import { memoize } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { Span } from '../../yaml/tree.ts'
import { blankCommentLines, describeWithDefinitions, locateText, splitLogicalLines } from '../unevaluated-text.ts'
import { mayHaveCommands } from './callers.ts'
import { listGuardedPieces } from './code-pieces.ts'
import { parseArguments } from './flags.ts'
import { placeCall } from './foreign-charts.ts'
import { withoutMessages } from './messages.ts'
import type { CodePiece } from './program-strings.ts'
import { type HelmCall, type Job, MAY_BE_TEXT, type Run } from './programs.ts'
import { Scope } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { CONDITION, Shell } from './shell.ts'
import { HERE, isKnown, nameVariable, START } from './symbols.ts'

/** {{ a }}, ${{ a }}, ${a.b}, $(a), $[[ a ]], $env:A, $a.b, << a.b >> and %A%. The shell reads $A and ${A} by itself. */
const EXPRESSION =
  /\$?\{\{[^{}]*\}\}|\$+\{\w+[.([][^{}]*\}|\$\([\w.]+\)|\$\[\[[^[\]]*\]\]|\$(?:env|params)[:.]\w+|<< ?[\w-]+\.[\w.-]+ ?>>|%~dp0|%\w+%|\ue000/g

const EXPRESSION_OR_VARIABLE = new RegExp(String.raw`${EXPRESSION.source}|\$\{?\w+\}?`, 'g')

/** The names by which PowerShell, cmd, just, Ansible, Task and Terraform give a file its own folder. */
const OWN_FOLDER = /^(?:PSScriptRoot|dp0|justfile_directory|playbook_dir|TASKFILE_DIR|module)$/i

const ASSIGNED_NAME = /\b(?<![.,-]|--set )\w+(?= *[+:]?=)/g

const isSameName = (a: string | undefined, b: string): boolean => a?.toLowerCase() === b.toLowerCase()

/** `def a = 'b'`, `set a=b`, `[string]$a = "b"`, `a: b`, and an item with a name and a value. */
const DEFINITION =
  /(?:^[ \t]*(?:[\w[\]]+ "?|\[\w+\])?\$?(?:env[.:])?(\w+) *([:+?]?=|:)|name: (\w+)(?=\s+(?:value|default):))(?=(.*(?:\s+(?:value|default):.*)?))/gim

/** The value of a name that a text assigns once. A caller may still change it, so it is only a default. */
function findDefault(name: string, text: string): string | undefined {
  const [first, second] = [...text.matchAll(DEFINITION)].filter(match => isSameName(match[1] ?? match[3], name))
  if (!first || second) return undefined
  const { 0: start, 2: operator, 4: rest = '' } = first
  const [, quoted, bare = ''] = /^\s*(?:value:|default:)? *(?:["']([^\s"']+)["']|([\w./\\-]+)"?),?\s*$/.exec(rest) ?? []
  // In a program, a bare word is another variable.
  const isText = /[/\\]/.test(bare) || !operator?.includes('=') || /^\s*set /i.test(start)
  return (quoted ?? (isText ? bare : '')).replaceAll('\\', '/') || undefined
}

/** A script of PowerShell or cmd can change the environment of its caller. */
const SHARES_ENVIRONMENT = /\.(?:ps1|cmd|bat)\b/

/** Creates the function that replaces the expressions in some code of `text`. */
function createExpander(text: string, scope: Scope) {
  const { symbols } = scope
  const assignments = Map.groupBy(text.match(ASSIGNED_NAME) ?? [], name => name.toLowerCase())
  const countAssignments = (name: string) => assignments.get(name.toLowerCase())?.length ?? 0
  const defaultOf = memoize((name: string) => (countAssignments(name) > 1 ? undefined : findDefault(name, text)))
  let count = 0
  function read(name: string, depth = 0): string {
    if (OWN_FOLDER.test(name)) return `${HERE}/`
    const inherited = countAssignments(name) > 0 ? undefined : scope.get(name)
    if (inherited !== undefined) return SHARES_ENVIRONMENT.test(text) ? symbols.variable(name, inherited) : inherited
    const fallback = depth < 3 ? defaultOf(name) : undefined
    return symbols.variable(name, fallback && expand(fallback, EXPRESSION_OR_VARIABLE, depth + 1))
  }
  const expand = (code: string, pattern = EXPRESSION, depth = 0): string =>
    code.replace(pattern, written => {
      const name = /^[^\w\ue000]*(?:\w+[.:])*(\w+)\W*$/.exec(written.slice(0, 200))?.[1]
      return name === undefined ? symbols.computed(`${count++}`, 'an expression') : read(name, depth)
    })
  return { read, expand }
}

const UNKNOWN_UPGRADE = `helm upgrade ${PLACEHOLDER} ${PLACEHOLDER} --${PLACEHOLDER}`

/** `text` is the file or step that has the pieces. `scope` has the environment that it inherits. */
export function runForeignCode(pieces: readonly CodePiece[], text: string, file: ChartFile, scope: Scope, run: Run) {
  const { read, expand } = createExpander(text, scope)
  // A list of arguments can also have the subcommand.
  const hasListedVerb = pieces.length === 1 && /["']upgrade["']/.test(text)
  const before = run.calls.length
  for (const { code, span, condition, mayBeText } of pieces)
    scope.isolate(() => {
      scope.set(CONDITION, mayBeText ? MAY_BE_TEXT : (condition ?? ''))
      for (const [, name = ''] of code.matchAll(/\$\{?([A-Za-z_]\w*)/g)) scope.set(name, read(name))
      const plain = code
        .replace(/`[^`]*`/g, PLACEHOLDER)
        .replace(/\bhelm \ue000(?=\s*(?:$|[;|\d>]))/m, match => (hasListedVerb ? UNKNOWN_UPGRADE : match))
      new Shell(run, scope).runScript(parseEmbeddedScript(expand(plain), file, span))
    })
  const calls = run.calls.splice(before).flatMap(call => placeCall(call, text, run))
  run.calls.push(...calls.map(call => withUnknownOrder(call, text, run)))
  if (calls.length > 0)
    run.passed.push({
      title: 'a variable of a helm command',
      origin: calls[0]?.origin,
      text: describeInputs(pieces, text, file),
    })
}

const WRITE = /\b(?:sed|yq|cp|mv|envsubst|write\w*|Out-File|Set-Content)\b| >|, *["']w["']/

/** Any other piece can run first, and install the release or write its values file. */
function withUnknownOrder(call: HelmCall, text: string, { symbols }: Run): HelmCall {
  const { flags } = parseArguments(call.words, symbols)
  const fileNames = flags.flatMap(({ name, value }) => (name === 'values' ? fileNameOfPath(value) : []))
  const edits = text
    .split('\n')
    .filter(line => fileNames.some(name => line.includes(name)) && WRITE.test(line) && !line.includes('helm '))
  const reused = `--${symbols.computed('--reuse-values', 'the flag --reuse-values')}`
  const words = call.words.map(word => (word.endsWith('reuse-values') ? reused : word))
  if (edits.length > 0) words.push(`--${symbols.computed(edits.join(), 'an edit of a values file')}`)
  return { ...call, words }
}

/** Only the definitions of a variable such as $A or {{ a }} can be followed. Any line can decide another expression. */
function describeInputs(pieces: readonly CodePiece[], text: string, { path }: ChartFile): string {
  const codes = pieces.map(({ code }) => code)
  const isFollowed =
    /ya?ml$|Jenkinsfile|groovy$/i.test(path) &&
    codes.every(code => (code.match(/\$\{\w+\}|\ue000/g) ?? []).every(each => text.includes(each)))
  return isFollowed
    ? describeWithDefinitions(codes, text)
    : withoutMessages(blankCommentLines(text), path).replace(/\s+/g, ' ')
}

export function runForeignStep(text: string, path: string, file: ChartFile, span: Span, scope: Scope, run: Run): void {
  const pieces = listGuardedPieces(text, path).map(piece => ({ ...piece, span }))
  const before = run.calls.length
  runForeignCode(pieces, text, file, scope, run)
  if (run.calls.slice(before).some(({ words }) => !words.every(isKnown)))
    run.passed.push({
      title: 'a step that is not a shell script',
      origin: { file, ...span },
      why: 'not-evaluated',
      text: scope.describeWith(text),
    })
}

/** A variable of a pipeline can be defined in any file of variables, as in Ansible's group_vars. */
function noteOtherDefinitions(file: ChartFile, run: Run): void {
  const values = run.calls.flatMap(({ words }) => words.flatMap(word => run.symbols.list(word)))
  const names = new Set(values.map(nameVariable))
  if (names.size === 0 || !/\.ya?ml$/.test(file.path)) return
  for (const source of run.paths.files.files) {
    if (
      source === file ||
      !/var[^/]*(?:\/.*)?\.ya?ml$|defaults\/[^/]*\.ya?ml$/.test(source.path) ||
      !mayHaveCommands(source)
    )
      continue
    const lines = splitLogicalLines(source.text()).filter(line =>
      names.has(/^[ -]*(?:name: +)?(\w+)/.exec(line)?.[1] ?? ''),
    )
    if (lines.length === 0) continue
    run.inputs.add(source)
    run.passed.push({
      title: `a variable in ${fileNameOfPath(source.path)}`,
      origin: locateText(source, lines[0] ?? ''),
      text: lines.join('\n'),
    })
  }
}

export function listForeignJobs(file: ChartFile): Job[] {
  const pieces = listGuardedPieces(file.text(), toTypedPath(file))
  const evaluate = (run: Run) => {
    const scope = new Scope(run.symbols)
    scope.set('PWD', START)
    runForeignCode(pieces, file.text(), file, scope, run)
    noteOtherDefinitions(file, run)
    run.createsCluster = false
  }
  return pieces.length > 0 ? [{ name: file.path, evaluate }] : []
}
