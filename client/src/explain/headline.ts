import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import { type Explained, visibleExplanations } from './explained.ts'
import { fileName } from './file-names.ts'
import { isRejection } from './marks.ts'

/** The first line of an answer: what was decided, by what, and where. Unlike a row of the tree, it is never cut off. */
export function headlineOf(explained: Explained): string | undefined {
  if ('problem' in explained.result) return undefined
  const verdicts = visibleExplanations(explained).map(one => {
    const places = [...new Set(placesOf(one))].slice(0, MAX_PLACES)
    return places.length > 0 ? `${one.verdict} (${places.join(', ')})` : one.verdict
  })
  return [explained.result.text ?? [], verdicts].flat().join(' · ') || undefined
}

const MAX_PLACES = 3

/** The rules that match, or for a denial, the policies or bindings that apply and do not allow it. */
function placesOf({ kind, uri, outcome, trace }: Explanation): string[] {
  const isDenied = isRejection(outcome)
  const deciding = (steps: readonly TraceStep[] = []): TraceStep[] =>
    steps
      .filter(({ result }) => result === (isDenied ? 'no-match' : 'match'))
      .flatMap(step => (step.role === (isDenied ? 'policy' : 'rule') ? [step] : deciding(step.steps)))
  const places = deciding(trace).map(step => `${fileName(step.uri)}:${step.range.start.line + 1}`)
  return kind === 'csi-driver' || (kind === 'audit-policy' && places.length === 0) ? [fileName(uri)] : places
}
