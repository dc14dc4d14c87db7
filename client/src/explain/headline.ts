import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import { type Explained, visibleExplanations } from './explained.ts'
import { fileName } from './file-names.ts'
import { isRejection } from './marks.ts'

/** The first line of an answer: what was decided, by what, and where. Unlike a row of the tree, it is never cut off. */
export function headlineOf(explained: Explained): string | undefined {
  if ('problem' in explained.result) return undefined
  const verdicts = visibleExplanations(explained).map(one => {
    const places = [...new Set(placesOf(one))]
    const more = places.length > DISPLAY_LIMITS.names ? ` and ${places.length - DISPLAY_LIMITS.names} more` : ''
    return places.length > 0
      ? `${one.verdict} (${places.slice(0, DISPLAY_LIMITS.names).join(', ')}${more})`
      : one.verdict
  })
  return [explained.result.text ?? [], verdicts].flat().join(' · ') || undefined
}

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
