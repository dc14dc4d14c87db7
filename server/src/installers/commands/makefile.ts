/** Reads the targets of a Makefile as jobs. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { canBecomeText, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { type Makefile, type MakeStatement, parseMakefile, type Target, UNKNOWN } from './make-syntax.ts'
import { assignBuiltIns, assignMake, expandMake, testMake } from './make-variables.ts'
import { type Caller, listCallers, readPassed } from './passed-variables.ts'
import { type Paths, toAbsolute } from './paths.ts'
import type { Job, Run } from './programs.ts'
import { negate, Scope, SETTINGS_FILE } from './scope.ts'
import { parseEmbeddedScript } from './script.ts'
import { Shell } from './shell.ts'
import { START, type Symbols, splitWords } from './symbols.ts'

interface Variables {
  scope: Scope
  included: Set<ChartFile>
}

function runStatements(statements: readonly MakeStatement[], variables: Variables, paths: Paths): true {
  const { scope, included } = variables
  for (const statement of statements) {
    if (statement.type === 'assignment') assignMake(statement, scope)
    else if (statement.type === 'conditional') {
      const runArm = (arm: 0 | 1) => () => runStatements(statement.arms[arm], variables, paths)
      scope.branch(testMake(statement.test, scope), runArm(0), runArm(1))
    } else
      for (const path of splitWords(scope.symbols.withDefaults(expandMake(statement.paths, scope)))) {
        const file = paths.findFile(toAbsolute(START, path))
        if (!file && SETTINGS_FILE.test(path)) scope.doubt(name => /^[A-Za-z]/.test(name) && name !== 'MAKE')
        if (!file || included.has(file)) continue
        included.add(file)
        if (parseMakefile(file).isCutOff) throw new RangeError('nested too deeply')
        runStatements(parseMakefile(file).statements, variables, paths)
      }
  }
  return true
}

function runRecipe(name: string, target: Target, file: ChartFile, scope: Scope, run: Run): void {
  const isOneShell = parseMakefile(file).targets.has('.ONESHELL')
  const shellScope = new Scope(run.symbols)
  const shell = new Shell(run, shellScope)
  shellScope.set('PWD', START)
  scope.set('@', name.replace('%', '$*'))
  for (const { line, within } of target.recipe) {
    const text = expandMake(line.text, scope)
      .replace(/(?<!\\\n)^[\t @+-]+/gm, '')
      .replaceAll('\\\n\t', '\\\n')
    if (
      !isOneShell &&
      !run.onCommand &&
      !/install|upgrade|template|apply|repo|package|push|create|start|kind|k3d|minikube|context|kubectx|credentials|kubeconfig|sed|yq|cp|mv|>/.test(
        text,
      )
    )
      continue
    const runLine = (): void => {
      // Exported variables of make reach the shell.
      for (const [, used = ''] of `${text} $HELM_NAMESPACE $KUBECONFIG`.matchAll(/\$\{?([A-Za-z_]\w*)/g))
        if (scope.get(used) !== undefined && shellScope.get(used) === undefined)
          shellScope.set(used, expandMake(`$(${used})`, scope))
      shell.runScript(parseEmbeddedScript(text, file, line))
    }
    const runWithin = (depth: number): true => {
      const guard = within[depth]
      if (guard) {
        const condition = testMake(guard.test, scope)
        shellScope.branch(guard.arm === 0 ? condition : negate(condition), () => runWithin(depth + 1))
      } else if (isOneShell) runLine()
      else shellScope.isolate(runLine)
      return true
    }
    runWithin(0)
  }
}

/** The targets that a target needs or runs with $(MAKE), also indirectly. Returns undefined if there are too many. */
function listPrerequisites(name: string, { targets }: Makefile): string[] | undefined {
  const names = new Set([name])
  for (const next of names) {
    const { prerequisites = [], recipe = [] } = targets.get(next) ?? {}
    const called = recipe.flatMap(({ line }) => splitWords(/(?:\$[({]MAKE[)}]|\bmake) (.*)/.exec(line.text)?.[1] ?? ''))
    for (const needed of [...prerequisites, ...called]) if (targets.has(needed)) names.add(needed)
    if (names.size > INPUT_LIMITS.helmCommands.prerequisites) return undefined
  }
  return [...names].slice(1)
}

/** Lists the variables of the patterns that a target fits, as with "deploy-%: A = b". */
const listPatternVariables = (name: string, { targets }: Makefile) =>
  [...targets]
    .filter(
      ([pattern]) =>
        pattern !== name && pattern.includes('%') && canBecomeText(pattern.replace('%', PLACEHOLDER), name),
    )
    .flatMap(([, { variables }]) => variables.map(assignment => ({ ...assignment, operator: UNKNOWN })))

export function listMakeJobs(file: ChartFile, paths: Paths): Job[] {
  const makefile = parseMakefile(file)
  // The targets after the cut are not known, so one job stands for all of them.
  const unread = {
    title: file.path,
    why: 'over-limit' as const,
    message: 'its conditionals are nested too deeply',
    text: file.text(),
  }
  if (makefile.isCutOff) return [{ name: file.path, evaluate: run => run.unread.push(unread) }]
  const readVariables = (symbols: Symbols, callers: readonly Caller[]): Variables => {
    const variables = { scope: new Scope(symbols), included: new Set([file]) }
    assignBuiltIns(file.path, variables.scope)
    for (const [name, value] of readPassed(callers, symbols))
      for (const key of [name, `passed ${name}`]) variables.scope.set(key, value)
    runStatements(makefile.statements, variables, paths)
    return variables
  }
  const variablesFor = memoizeByObject((symbols: Symbols) => readVariables(symbols, []))
  const reach = memoize((word: string) =>
    makefile.targets.has(word) ? [word, ...(listPrerequisites(word, makefile) ?? [])] : [],
  )
  const evaluate = (name: string, target: Target, run: Run): void => {
    const callers = listCallers(paths.files)(file).filter(({ words }) => words.some(word => reach(word).includes(name)))
    const { scope, included } = callers.length > 0 ? readVariables(run.symbols, callers) : variablesFor(run.symbols)
    for (const input of included) if (input !== file) run.inputs.add(input)
    scope.isolate(() => {
      for (const assignment of [...listPatternVariables(name, makefile), ...target.variables])
        assignMake(assignment, scope)
      runRecipe(name, target, file, scope, run)
      // Prerequisites inherit the target's variables. Otherwise, their releases belong to their own plans.
      const inherits = target.variables.length > 0 && run.calls.length === 0
      if (!inherits && run.calls.length === 0) return
      const before = inherits ? run : { ...run, calls: [], writes: [] }
      const prerequisites = listPrerequisites(name, makefile)
      if (!prerequisites)
        run.unread.push({
          title: file.path,
          why: 'over-limit',
          message: 'a target has too many prerequisites',
          text: file.text(),
        })
      for (const needed of prerequisites ?? []) {
        const prerequisite = makefile.targets.get(needed)
        scope.isolate(() => {
          for (const assignment of prerequisite?.variables ?? []) assignMake(assignment, scope)
          if (prerequisite) runRecipe(needed, prerequisite, file, scope, before)
        })
      }
      run.createsCluster ||= before.createsCluster
    })
  }
  return [...makefile.targets].map(([name, target]) => ({
    name: `${file.path}@${name}`,
    evaluate: run => evaluate(name, target, run),
  }))
}
