/**
 * Follows a shell script without executing anything, and records its helm commands.
 * It is the only evaluator of commands. For another language, the shell code is cut out and run here.
 */

import type { AndOr, Case, Command, CompoundList, For, If, ParsedScript, Statement, While } from 'unbash'
import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { noteCluster, readKubeContext } from './clusters.ts'
import { matchPattern, type TestContext, testExpression, testWords } from './conditions.ts'
import { parseArguments } from './flags.ts'
import { Flow } from './flow.ts'
import { followOutput, noteEdits, noteWrite } from './outputs.ts'
import { rootOf } from './paths.ts'
import {
  addProgramPaths,
  addRepository,
  findSubcommand,
  HELM_COMMAND,
  type HelmCall,
  mayRunArguments,
  nameProgram,
  predictOutput,
  type Run,
  unwrap,
} from './programs.ts'
import { notePackage, notePush, withLocalChart } from './published-charts.ts'
import { asExpected, type Condition, negate, type Scope, SETTINGS_FILE } from './scope.ts'
import { parseInnerScript, parseScriptFile, type Script } from './script.ts'
import { HERE, isKnown, ROOT, splitWords } from './symbols.ts'
import { assign, changeFolder, toAbsoluteInShell } from './variables.ts'
import { expandText, expandWords } from './words.ts'

type Node = Statement['command'] | CompoundList

/** The prefix of the variables that a step writes to $GITHUB_ENV. */
export const EXPORTED = 'env.'
/** The variable with the condition of another language around the code. */
export const CONDITION = '?condition'
const DECLARATIONS = ['export', 'local', 'declare', 'typeset', 'readonly']

/** Recognizes `set -- a b` and `set a b`, as opposed to `set -o pipefail`. */
const replacesArguments = (words: readonly string[]): boolean =>
  words.some((word, at) => !/^[-+]\w/.test(word) && !/^[-+]\w*o$/.test(words[at - 1] ?? ''))

export class Shell implements TestContext {
  readonly scope: Scope
  private readonly run: Run
  private readonly flow: Flow
  private script: Script | undefined
  private readonly functions = new Map<string, { body: Node; script: Script | undefined }>()
  /** The functions and sourced files that are running. Recursion is not followed. */
  private readonly active = new Set<string>()
  private locals: Map<string, readonly string[] | undefined> | undefined
  private output: string | undefined
  private shifted = 0
  private hasUnknownCommand = false
  /** The "helm template" whose output the last command has printed, and that which the current one reads. */
  private printed: HelmCall | undefined
  private piped: HelmCall | undefined

  constructor(run: Run, scope: Scope) {
    this.run = run
    this.scope = scope
    this.flow = new Flow(scope, () => {
      this.output = undefined
    })
  }

  runScript(script: Script): void {
    const outer = this.script
    this.script = script
    this.runList(script.tree)
    this.script = outer ?? script
    this.flow.endJumps('exit')
  }

  /** A library of functions, or a script that calls the function that its argument names, can run any of them. */
  runUncalledFunctions(text: string): void {
    if (this.run.calls.length > 0 && !this.hasUnknownCommand) return
    const counts = new Map<string, number>()
    for (const word of text.match(/[\w:-]+/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1)
    for (const [name, { script }] of [...this.functions]) {
      if (counts.get(name) !== 1 || script !== this.script) continue
      this.scope.isolate(() => this.call(name, undefined))
      this.flow.jump = undefined
    }
  }

  read(name: string): readonly string[] {
    const { scope } = this
    const parameters = scope.items('@')
    if (/^[1-9]\d*$/.test(name)) {
      const isOpen =
        !parameters || parameters.slice(0, Number(name)).some(item => scope.symbols.sole(item)?.key === '$@')
      return [isOpen ? scope.symbols.variable(`${Number(name) + this.shifted}`) : (parameters[Number(name) - 1] ?? '')]
    }
    return (name === '*' ? parameters : scope.items(name)) ?? [scope.symbols.variable(name)]
  }

  exists(path: string): boolean {
    const { paths } = this.run
    const absolute = toAbsoluteInShell(path, this.scope)
    return paths.findFile(absolute) !== undefined || paths.findFile(`${absolute}/Chart.yaml`) !== undefined
  }

  capture(script: ParsedScript): string | undefined {
    this.output = undefined
    this.flow.inSubshell(() => this.runList(script))
    if (!this.printed) return this.output
    const output = this.scope.symbols.computed(`${this.script?.id} output ${script.pos}`)
    this.run.rendered.set(this.scope.symbols.sole(output)?.key ?? '', this.printed)
    this.printed = undefined
    return output
  }

  private runList({ commands }: CompoundList | ParsedScript): Condition {
    let status: Condition = true
    this.flow.runEach<Statement>(commands, ({ command }) => {
      status = this.runNode(command)
    })
    return status
  }

  private runNode(node: Node): Condition {
    const status = this.scope.symbols.budget.nest(() => this.dispatch(node))
    return status ?? this.scope.unknown(`${this.script?.id} ${node.pos} ${node.end}`)
  }

  private dispatch(node: Node): Condition | undefined {
    switch (node.type) {
      case 'Command':
        return this.runCommand(node)
      case 'CompoundList':
        return this.runList(node)
      case 'BraceGroup':
        return this.runList(node.body)
      case 'Redirected':
        return this.runNode(node.command)
      case 'TestCommand':
        return testExpression(node.expression, this)
      case 'AndOr':
        return this.runChain(node, 0, true)
      case 'Pipeline': {
        const [first, second] = node.commands
        if (first && !second)
          return node.prefixes.some(({ type }) => type === 'Negation')
            ? negate(this.runNode(first))
            : this.runNode(first)
        for (const command of node.commands) {
          this.flow.inSubshell(() => this.runNode(command))
          this.piped = this.printed
        }
        this.piped = undefined
        break
      }
      case 'Subshell':
        this.flow.inSubshell(() => this.runList(node.body))
        break
      case 'Function':
        this.functions.set(node.name.value, { body: node.body, script: this.script })
        break
      case 'If':
        this.runIf(node, 0)
        break
      case 'Case':
        this.runCase(node, expandText(node.word, this), 0)
        break
      case 'For':
        this.runFor(node)
        break
      case 'While':
        this.runWhile(node)
        break
      case 'Select':
        this.scope.set(node.name.value, undefined)
        this.runOptionalLoop(node)
        break
      case 'ArithmeticFor':
        this.runOptionalLoop(node)
    }
    this.output = undefined
    return undefined
  }

  /** Runs `a && b || c` from the command at `from`, given the status of those before it. */
  private runChain(node: AndOr, from: number, before: boolean): Condition | undefined {
    let status: Condition = before
    for (let at = from; at < node.commands.length && !this.flow.jump; at++) {
      if (typeof status !== 'boolean') {
        const results: (Condition | undefined)[] = []
        const { output } = this
        this.flow.branch(
          status,
          () => results.push(this.runChain(node, at, true)),
          () => results.push(this.runChain(node, at, false)),
        )
        this.output ??= node.operators[at - 1] === '||' && output === ROOT ? output : undefined
        return results[0] === results[1] ? results[0] : undefined
      }
      const command = node.commands[at]
      if (!command || status !== (node.operators[at - 1] !== '||')) continue
      const isTest =
        command.type === 'TestCommand' || (command.type === 'Command' && /^(?:\[|test)$/.test(command.name?.text ?? ''))
      status = isTest ? this.runNode(command) : asExpected(this.runNode(command))
    }
    return status
  }

  private runIf(node: If, at: number): void {
    const arm = at === 0 ? node : node.elif[at - 1]
    if (arm)
      this.flow.branch(
        this.runList(arm.clause),
        () => this.runList(arm.then),
        () => this.runIf(node, at + 1),
      )
    else if (node.else) this.runList(node.else)
  }

  private runCase(node: Case, text: string, at: number): void {
    const item = node.items[at]
    if (!item) return
    const patterns = item.pattern.map(pattern => expandText(pattern, this))
    const matches = patterns.map(pattern => matchPattern(text, pattern, this.scope))
    const open = matches.includes(true) ? [true] : matches.filter(match => match !== false)
    // The spellings of an option, such as "-n|--namespace", imply no value, so one of them is enough.
    const conditions = patterns.every(pattern => pattern.startsWith('-')) ? open.slice(0, 1) : open
    const runFrom = (index: number): void =>
      this.flow.branch(
        conditions[index] ?? false,
        () => this.runList(item.body),
        () => (index + 1 < conditions.length ? runFrom(index + 1) : this.runCase(node, text, at + 1)),
      )
    runFrom(0)
  }

  private runFor(node: For): void {
    const name = node.name.value
    this.flow.runEach(node.wordlist?.flatMap(item => expandWords(item, this)) ?? this.read('@'), word => {
      const isRest = this.scope.symbols.sole(word) !== undefined && !this.scope.symbols.sole(word)?.fallback
      const unknown = this.scope.symbols.variable(name)
      this.scope.set(name, isRest || /\{.*[,.].*\}/.test(word) ? unknown : word.replaceAll('*', unknown))
      this.runList(node.body)
      this.flow.endJumps('continue')
    })
    this.flow.endJumps('break')
  }

  private runWhile(node: While): void {
    this.runList(node.clause)
    if (!this.flow.jump) this.runOptionalLoop(node)
  }

  /** Runs a body that may never run. It is only repeated while it shifts known arguments, as an option loop does. */
  private runOptionalLoop({ body, pos }: { body: CompoundList; pos: number }): void {
    const countArguments = (): number => this.scope.items('@')?.length ?? 0
    const repeat = (): void => {
      let previous = Number.POSITIVE_INFINITY
      this.flow.runEach(Array.from({ length: Math.max(countArguments(), 1) }), () => {
        const count = countArguments()
        if (count < previous && (count > 0 || previous === Number.POSITIVE_INFINITY)) this.runList(body)
        previous = count
        this.flow.endJumps('continue')
      })
      this.flow.endJumps('break')
    }
    this.flow.branch(asExpected(this.scope.unknown(`${this.script?.id} loop ${pos}`)), repeat, () => {})
  }

  private declareVariables(node: Command, isLocal: boolean): true {
    for (const argument of node.args) {
      const name = argument.type === 'Assignment' ? argument.name : argument.value
      if (isLocal && !this.locals?.has(name)) this.locals?.set(name, this.scope.items(name))
      if (argument.type === 'Assignment') assign(argument, this)
      else if (isLocal && this.locals) this.scope.set(name, '')
      else if (!/^-|^\w+$/.test(name)) this.scope.set(/^\w*/.exec(name)?.[0] ?? '', undefined)
    }
    return true
  }

  private listInputs({ redirects }: Command): string[] {
    if (this.run.rendered.size === 0) return []
    return redirects.flatMap(each =>
      'target' in each && each.target && /^<(?:<<)?$/.test(each.operator) ? expandText(each.target, this) : [],
    )
  }

  private runCommand(node: Command): Condition | undefined {
    this.printed = undefined
    const assignments = node.prefix.filter(item => item.type === 'Assignment')
    if (!node.name) {
      for (const assignment of assignments) assign(assignment, this)
      const canFail = this.output === undefined && assignments.some(({ text }) => /\$\(|`/.test(text))
      this.output = undefined
      return !canFail || undefined
    }
    if (DECLARATIONS.includes(node.name.text)) return this.declareVariables(node, /^[ldt]/.test(node.name.text))
    const words = [node.name, ...node.args].flatMap(word =>
      word.type === 'Word' ? expandWords(word, this) : [word.text],
    )
    const outer = assignments.map(({ name }) => [name, this.scope.items(name)] as const)
    for (const assignment of assignments) assign(assignment, this)
    this.noteRedirects(node, words)
    this.output = undefined
    const evaluated = words[0] === 'eval' ? splitWords(words.join(' ').replace(/["']/g, '')) : words
    const status = this.runWords(
      unwrap(evaluated, this.scope.symbols, name => this.functions.has(name)),
      node,
    )
    for (const [name, items] of outer) this.scope.set(name, items)
    return status
  }

  private noteRedirects(node: Command, words: readonly string[]): void {
    for (const redirect of node.redirects) {
      if (redirect.type !== 'Redirect' || !redirect.target || !/^>>?$/.test(redirect.operator)) continue
      if (redirect.target.text.includes('GITHUB_ENV')) {
        const [, name, operator, value = ''] = /^(\w+)(=|<<)(.*)$/s.exec(words.slice(1).join(' ')) ?? []
        if (name) this.scope.set(EXPORTED + name, operator === '=' ? value : this.scope.symbols.variable(name))
      } else noteWrite(expandText(redirect.target, this), undefined, this.run, this.scope)
    }
  }

  private runWords([first = '', ...words]: readonly string[], node: Command): Condition | undefined {
    const { run, scope } = this
    if (this.functions.has(first) && !this.active.has(first)) return this.call(first, words)
    run.onCommand?.([first, ...words], scope.get('PWD') ?? '')
    const program = nameProgram(first, scope.symbols)
    if (program === 'helm') return this.runHelm(words, node)
    this.printed = followOutput(this.piped, program, [...words, ...this.listInputs(node)], run, scope)
    if (mayRunArguments(program)) this.runInnerCode(words, node)
    noteCluster(program, words, run, scope)
    noteEdits(program, words, run, scope)
    if (!isKnown(program)) this.hasUnknownCommand = true
    this.output = predictOutput(program, words, path => toAbsoluteInShell(path, this.scope))
    return this.runBuiltin(program, words)
  }

  /** Runs the code in an argument or a here-document, as with "bash -c" and "ssh". A first argument is more often a message. */
  private runInnerCode(words: readonly string[], node: Command): void {
    const documents = node.redirects.flatMap(each => (each.type === 'HereDoc' ? each.body.text : []))
    for (const code of [...words.slice(1), ...documents]) {
      const { script } = this
      if (!script || !code.includes(' ') || !HELM_COMMAND.test(code) || this.active.has(code)) continue
      this.active.add(code)
      this.flow.inSubshell(() => this.runScript(parseInnerScript(code, script, node)))
      this.active.delete(code)
    }
  }

  private runHelm(words: readonly string[], node: Command): Condition | undefined {
    const { run, scope } = this
    const at = findSubcommand(words, scope.symbols)
    if (words[at] === 'repo' && words[at + 1] === 'add') addRepository(words.slice(at + 2), run)
    if (words[at] === 'package') notePackage(words.slice(at + 1), run, scope)
    if (words[at] === 'push') notePush(words.slice(at + 1), run, scope)
    if (this.script && /^(?:install|upgrade|template)$/.test(words[at] ?? '')) {
      const call = {
        words: withLocalChart(words, run, scope)
          .filter((word, i) => i > at || (i < at && word !== 'secrets'))
          .map(word => scope.withImplied(word)),
        folder: scope.get('PWD') ?? '',
        origin: this.script.locate(node),
        guards: scope.guards,
        condition: scope.get(CONDITION),
        namespace: scope.get('HELM_NAMESPACE'),
        ...readKubeContext(run, scope),
        writes: run.writes.length,
      }
      if (words[at] === 'template') this.noteOutput(call, node)
      else run.calls.push(call)
    }
    return /^(?:add|update|build)$/.test(words[at + 1] ?? '') || undefined
  }

  private noteOutput(call: HelmCall, { redirects }: Command): void {
    const saved = redirects.find(each => each.type === 'Redirect' && /^>>?$/.test(each.operator) && !each.descriptor)
    const folder = parseArguments(call.words, this.scope.symbols).flags.find(({ name }) => name === 'output-dir')?.value
    const path = folder ?? (saved?.type === 'Redirect' && saved.target ? expandText(saved.target, this) : undefined)
    if (path === undefined) this.printed = call
    else this.run.rendered.set(toAbsoluteInShell(path, this.scope).replace(/\/$/, ''), call)
  }

  private runBuiltin(program: string, words: readonly string[]): Condition | undefined {
    const { scope } = this
    if (program === '[' || program === 'test') return testWords(program === '[' ? words.slice(0, -1) : words, this)
    if (program === 'set' && replacesArguments(words)) scope.set('@', undefined)
    if (/^(?:true|false|:|echo|pwd|set)$/.test(program)) return program !== 'false'
    if (program === 'exit' || program === 'return' || program === 'break' || program === 'continue')
      this.flow.jump = program
    else if (program === 'cd' || program === 'pushd' || program === 'popd') changeFolder(program, words, scope)
    else if (program === 'source' || program === '.') this.source(words)
    else if (program === 'unset') for (const name of words) scope.set(name, '')
    else if (/^(?:read|mapfile|readarray|getopts)$/.test(program) || (program === 'printf' && words[0] === '-v')) {
      for (const name of words) if (/^\w+$/.test(name)) scope.set(name, undefined)
      return undefined
    } else if (program === 'shift') {
      const count = Number(words[0] ?? 1) || 1
      if (scope.items('@')?.every(item => scope.symbols.sole(item)?.key !== '$@'))
        scope.set('@', scope.items('@')?.slice(count))
      else this.shifted += count
    } else return undefined
    return true
  }

  private source([path = '', ...words]: readonly string[]): void {
    const { scope, run } = this
    const absolutePath = scope.symbols.withDefaults(toAbsoluteInShell(path, this.scope))
    const file = run.paths.findFile(absolutePath)
    if (!file) addProgramPaths(absolutePath, run)
    if (!file && SETTINGS_FILE.test(absolutePath)) scope.doubt()
    if (!file || file.unreadReason || this.active.has(file.path)) return
    const outer = scope.get('BASH_SOURCE')
    const isSibling = folderOfPath(file.path) === run.paths.resolve(HERE, '')
    run.inputs.add(file)
    this.active.add(file.path)
    scope.set(
      'BASH_SOURCE',
      isSibling ? `${HERE}/${fileNameOfPath(file.path)}` : `${ROOT}/${file.path.slice(rootOf(run.paths.files).length)}`,
    )
    const parameters = scope.items('@')
    if (words.length > 0) scope.set('@', words)
    this.runScript(parseScriptFile(file))
    if (words.length > 0) scope.set('@', parameters)
    scope.set('BASH_SOURCE', outer)
    this.active.delete(file.path)
  }

  private call(name: string, words: readonly string[] | undefined): undefined {
    const { scope, script, locals } = this
    const callee = this.functions.get(name)
    if (!callee) return
    const saved = new Map([['@', scope.items('@')]])
    this.locals = saved
    this.script = callee.script
    this.active.add(name)
    scope.set('@', words)
    this.flow.inFunction(() => this.runNode(callee.body))
    for (const [local, items] of saved) scope.set(local, items)
    this.active.delete(name)
    this.locals = locals
    this.script = script
  }
}
