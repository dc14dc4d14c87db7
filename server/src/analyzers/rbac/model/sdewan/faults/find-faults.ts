import { parseDocument } from '../../../../../yaml/parse/parse-document.ts'
import { applySpanEdits } from '../../../../../yaml/span-edit.ts'
import type { SyntaxProblem } from '../../../../../yaml/tree.ts'
import type { Fault, FaultGroup } from './fault.ts'
import { scanJsonFaults } from './scan.ts'

/**
 * Diagnoses a string that encoding/json rejects at `problem`. Returns one group per fault type, with the edits that fix
 * its occurrences. If some fault is not recognized, it returns only the first fault, without edits. If the types cannot
 * be fixed independently, it returns only the first fault, with all edits.
 */
export function findJsonFaults(text: string, problem: SyntaxProblem): FaultGroup[] {
  const faults = scanJsonFaults(text)
  const [first] = faults
  if (first && repairs(text, faults)) {
    const groups = grouped(faults)
    const areFixesIndependent =
      groups.length === 1 || groups.every(({ edits }) => isFixable(applySpanEdits(text, edits)))
    return areFixesIndependent ? groups : [{ ...first, edits: faults.flatMap(({ edits }) => edits), count: 1 }]
  }
  const firstFault: Fault = first ?? {
    type: 'other',
    span: problem,
    text: text.slice(problem.start, problem.end),
    edits: [],
  }
  return [{ ...firstFault, edits: [], count: 1 }]
}

/** Whether it is valid JSON, or all its faults are recognized. */
const isFixable = (text: string): boolean =>
  parseDocument(text, { format: 'json' }).problems.length === 0 || repairs(text, scanJsonFaults(text))

function repairs(text: string, faults: readonly Fault[]): boolean {
  if (faults.some(({ edits }) => edits.length === 0)) return false
  const corrected = applySpanEdits(
    text,
    faults.flatMap(({ edits }) => edits),
  )
  return parseDocument(corrected, { format: 'json' }).problems.length === 0
}

const grouped = (faults: readonly Fault[]): FaultGroup[] =>
  [...Map.groupBy(faults, ({ type }) => type).values()].flatMap(same =>
    same[0] ? [{ ...same[0], edits: same.flatMap(({ edits }) => edits), count: same.length }] : [],
  )
