/** Runs a template again only if it would read something else. Most renderings differ from another in one value or one file. */

import { memoize } from '../../base/memoize.ts'
import { countSpentSteps, spendSteps } from '../model/failure.ts'
import { hasSameInputs, type Input, InputRecorder } from '../model/inputs.ts'
import type { ChartFile } from '../model/types.ts'
import type { Statement } from '../template/parse.ts'
import { type Definitions, enterTemplate, type PlannedTemplate } from './plan.ts'

/** Returns what `run` returns for this template. It passes its arguments to `runTemplate`, and has no other effect. */
export type RunOnce<T> = (
  template: PlannedTemplate,
  definitions: Definitions,
  run: (definitions: Definitions, recorder: InputRecorder | undefined) => T,
) => T

interface EarlierRun<T> {
  inputs: readonly Input[]
  /** The body of each name that it has included. */
  helpers: [name: string, body: readonly Statement[] | undefined][]
  steps: number
  result: T
}

interface History<T> {
  /** The last one that was used comes first. */
  runs: EarlierRun<T>[]
  /** What repeated runs have saved, less the cost of recording. Below zero, the template always runs. */
  credit: number
}

interface Keeping<T> {
  /** Decides how long the runs of a file live. By default, as long as the returned function. */
  memoizeByFile?<Answer>(compute: (file: ChartFile) => Answer): (file: ChartFile) => Answer
  canKeep?(result: T): boolean
}

/** For each template. Renderings come back to the values that they have started from, and to few others. */
const KEPT_RUNS = 4

/** A template that copies all values, for example, is seldom repeated, and takes long to record. */
const FIRST_CREDIT = 3_000

export const runEachTime = <T>(...[, definitions, run]: Parameters<RunOnce<T>>): T => run(definitions, undefined)

/** A repeated run is charged its steps again, so that limits do not depend on what has run before. */
export function createEarlierRuns<T>({ memoizeByFile = memoize, canKeep }: Keeping<T> = {}): RunOnce<T> {
  // A subchart can be installed under several names.
  const getHistories = memoizeByFile(() => memoize((_name: string): History<T> => ({ runs: [], credit: FIRST_CREDIT })))
  return (template, definitions, run) => {
    const history = getHistories(template.file)(template.name)
    if (history.credit < 0) return run(definitions, undefined)
    const { runs } = history
    enterTemplate(template)
    const earlier = runs.find(
      ({ inputs, helpers }) =>
        hasSameInputs(inputs, [template.scope]) &&
        helpers.every(([name, body]) => definitions.get(name)?.body === body),
    )
    if (earlier) {
      runs.unshift(...runs.splice(runs.indexOf(earlier), 1))
      spendSteps(earlier.steps)
      history.credit += earlier.steps / 4
      return earlier.result
    }
    const { inputs, cost, ...recorded } = record(template, definitions, run)
    // A run that has changed its inputs must be repeated, because later templates read them.
    history.credit = inputs ? history.credit - cost : -1
    if (inputs && canKeep?.(recorded.result) !== false && runs.unshift({ inputs, ...recorded }) > KEPT_RUNS) runs.pop()
    return recorded.result
  }
}

function record<T>(...[{ scope }, definitions, run]: Parameters<RunOnce<T>>) {
  const recorder = new InputRecorder(scope)
  const helpers = new Map<string, readonly Statement[] | undefined>()
  const get = (name: string) => {
    const definition = definitions.get(name)
    helpers.set(name, definition?.body)
    return definition
  }
  const [result, steps] = countSpentSteps(() => run({ get }, recorder))
  return { inputs: recorder.finish(), cost: recorder.cost, helpers: [...helpers], steps, result }
}
