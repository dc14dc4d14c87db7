/** A search for values changes one value at a time. So it only runs a template again if that would read something else. */

import { memoize } from '../../base/memoize.ts'
import { countSpentSteps, spendSteps } from '../model/failure.ts'
import { hasSameInputs, type Input, InputRecorder } from '../model/inputs.ts'
import { type Definitions, enterTemplate, type PlannedTemplate } from '../render/plan.ts'

/** Returns what `run` returns for this template. That must not depend on the source map, which is not compared. */
export type RunOnce<T> = (
  template: PlannedTemplate,
  definitions: Definitions,
  run: (recorder: InputRecorder | undefined) => T,
) => T

interface EarlierRun<T> {
  definitions: Definitions
  inputs: readonly Input[]
  steps: number
  result: T
}

/** For each template. A search comes back to the values that it has started from, and to few others. */
const KEPT_RUNS = 4

export const runEachTime = <T>(...[, , run]: Parameters<RunOnce<T>>): T => run(undefined)

/** Creates the memory of one search. A repeated run is charged its steps again, so that the search keeps its limits. */
export function createEarlierRuns<T>(): RunOnce<T> {
  const listRuns = memoize((_name: string): EarlierRun<T>[] => [])
  const tooLarge = new Set<string>()
  return (template, definitions, run) => {
    const { name, scope } = template
    if (tooLarge.has(name)) return run(undefined)
    enterTemplate(template)
    const runs = listRuns(name)
    const earlier = runs.find(each => each.definitions === definitions && hasSameInputs(each.inputs, scope))
    if (earlier) {
      runs.unshift(...runs.splice(runs.indexOf(earlier), 1))
      spendSteps(earlier.steps)
      return earlier.result
    }
    const recorder = new InputRecorder(scope)
    const [result, steps] = countSpentSteps(() => run(recorder))
    const inputs = recorder.finish()
    if (!inputs) tooLarge.add(name)
    // A run that has changed its inputs must be repeated, because later templates read them.
    else if (hasSameInputs(inputs, scope) && runs.unshift({ definitions, inputs, steps, result }) > KEPT_RUNS)
      runs.pop()
    return result
  }
}
