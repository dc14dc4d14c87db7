import type { ExplanationDraft, Reason } from '../../analyzers/contract/explanation.ts'
import { isAuditLevelUncertain } from '../../analyzers/shared/audit-caveats.ts'
import { formatPortRanges } from '../../analyzers/shared/port-ranges.ts'
import { formatHeadline, titleOfTarget, withPeriod } from '../../api/answer-notes.ts'
import type { Explanation, InstallationTable } from '../../api/explanation.ts'
import { attributeToShown } from '../../api/installations.ts'
import { capitalize, listAnd } from '../../base/wording.ts'

/** Derives an answer's verdict word, such as "Allowed", from its outcome, so that the two cannot disagree. */
export function chooseVerdictWord({
  kind,
  outcome,
  table,
}: ExplanationDraft | Explanation): Pick<Explanation, 'word' | 'extent'> {
  if (table) return { word: 'Depends', extent: 'on the installation' }
  if (kind === 'audit-policy') {
    if (isAuditLevelUncertain(outcome)) return { word: 'Depends' }
    const isLogged = outcome.level !== 'None' && outcome.events?.length !== 0
    return isLogged ? { word: 'Logged', extent: `at level ${outcome.level}` } : { word: 'Not logged' }
  }
  if (kind === 'csi-driver') {
    if (outcome.published === 'depends') return { word: 'Depends' }
    return { word: outcome.published ? 'Mounted' : 'Not mounted' }
  }
  if (outcome.allowed !== true) return { word: outcome.allowed === false ? 'Denied' : 'Depends' }
  return {
    word: 'Allowed',
    ...(kind === 'network-policy' && outcome.ports && { extent: `on ${formatPortRanges(outcome.ports)}` }),
  }
}

/** Formats a verdict for use inside a sentence: "allowed on TCP 80", "not mounted". */
export function formatAnswer(answer: ExplanationDraft): string {
  const { word, extent } = chooseVerdictWord(answer)
  return [word.toLowerCase(), extent ?? []].flat().join(' ')
}

/** Formats each row of a table as a sentence without a period: "Denied in overlays/prod". */
export const formatTableRows = ({ table = [] }: InstallationTable): string[] =>
  table.map(({ verdict, targets }) => `${capitalize(verdict)} in ${listAnd(targets.map(titleOfTarget))}`)

/** The texts of an answer: its headline, its reason and notes, and all of these in one line as `verdict`. */
export function formatVerdict(
  answer: ExplanationDraft,
): Pick<Explanation, 'word' | 'extent' | 'reason' | 'reasonNotes' | 'verdict' | 'suggestion'> {
  const headline = chooseVerdictWord(answer)
  const { suggestion, ...texts } = answer.reason()
  const [reason, ...notes] = sentencesOf(texts)
  const rows = formatTableRows(answer)
  const line = [...rows, attributeToShown(reason, answer), ...notes].reduce(
    (before, next) => `${withPeriod(before)} ${next}`,
  )
  return {
    ...headline,
    reason,
    reasonNotes: notes,
    verdict: `${formatHeadline(headline)}: ${line}`,
    ...(suggestion && { suggestion }),
  }
}

/**
 * Converts a reason to sentences. For an uncertain answer, the first sentence states the likely result and its
 * conditions.
 */
function sentencesOf({ text, notes = [], likely, conditions = [], gaps = [] }: Reason): [string, ...string[]] {
  const [when, unknown] = [listAnd(conditions), listAnd(gaps)]
  const caveats = unknown ? [`${capitalize(unknown)} can also change the answer`] : []
  if (likely === undefined) return [text, ...(when ? [`This assumes that ${when}`] : []), ...caveats, ...notes]
  if (when) return [`It is ${likely} if ${when}`, text, ...caveats, ...notes]
  return [`It would be ${likely}, but ${unknown} can change that`, text, ...notes]
}
