/** Formats the message of a broken expectation. Its verdict, reason and location come from Explain Match's answer. */

import type { Finding } from '../../../analyzers/contract/finding.ts'
import { quoteValue } from '../../../analyzers/shared/quoting.ts'
import { formatHeadline, withPeriod } from '../../../api/answer-notes.ts'
import type { Explanation } from '../../../api/explanation.ts'
import { attributeToShown, narrowToShown } from '../../../api/installations.ts'
import { isErrorStep, listLocatedReasons, listSentences } from '../../../api/sentences.ts'
import { formatTargetNames } from '../../../api/target-names.ts'
import type { Task } from '../../../base/task.ts'
import { capitalize, listAnd } from '../../../base/wording.ts'
import { canBeDownloaded } from '../../../cluster/gap.ts'
import type { Expectation, ExpectationPart } from '../../../config/expectations.ts'
import { formatRequestTitle } from '../../../request/line/format-request.ts'
import { atKey } from '../../../yaml/path.ts'
import { toShownExplanation } from '../explain.ts'
import type { AnsweredRequests, Verdict } from './answer.ts'
import { toExpectedWord } from './answer-words.ts'
import type { UnknownName } from './unknown-names.ts'

/**
 * Returns the message and the link to the deciding rule:
 * 'Expected "allowed", but the answer is "Denied". Rule 1 of db allows TCP 5433, not TCP 5432.'
 */
export function* describeUnmetExpectation(
  { expected, target }: Expectation & { expected: ExpectationPart },
  { explanation: draft, word, request }: Verdict,
  answer: AnsweredRequests,
  unknownName: UnknownName | undefined,
): Task<Pick<Finding, 'message' | 'related' | 'needsDownload'>> {
  const subject = answer.answers.length > 1 ? `the answer to ${quoteValue(formatRequestTitle(request))}` : 'the answer'
  const start = `Expected "${expected.text}"${target === undefined ? '' : ` in ${target}`}, but ${subject} is`
  // No similar name is suggested, because it may be the typo.
  const nameNotes = unknownName && !unknownName.gapCondition ? [`No file has the ${unknownName.title}.`] : []
  if (!draft) return { message: [`${start} "${capitalize(word)}". No policy applies.`, ...nameNotes].join(' ') }
  const { explanation, placeOf } = toShownExplanation(draft)
  const shown = narrowToShown(explanation)
  const reasons = listLocatedReasons(shown, () => false)
  const reason = attributeToShown(reasons.map(({ text }) => text).join(' '), explanation)
  const verdict = `${start} ${formatVerdicts(explanation, word)}`
  const gaps = draft.gapCondition && shown.word === 'Depends' ? (draft.gapCondition.gaps ?? []) : undefined
  const unread = [
    ...shown.sentences.slice(1).flatMap(({ text, topic }) => (topic === 'unread' ? text : [])),
    ...(gaps ? [draft.gapCondition?.remedy?.text ?? (yield* answer.findNameScope()).adviseOn(gaps)] : []),
    ...(draft.remedy ? [draft.remedy.text] : []),
  ]
  // If the files give the expected answer, the cause is what was not read.
  const isOnlyUncertain =
    !draft.mistakes && shown.likely !== undefined && toExpectedWord({ word: shown.likely }) === expected.text
  // The notes on an assumption say what happens without it, and how to settle it.
  const isOpen =
    draft.kind === 'network-policy' &&
    shown.word === 'Depends' &&
    !shown.likely &&
    !explanation.table &&
    !gaps &&
    !unknownName
  const notes = isOpen
    ? listSentences(shown, () => false)
        .slice(1)
        .flatMap(({ text, step }) => (step ? [] : text))
    : []
  const sentences = isOnlyUncertain ? [verdict, ...unread] : [verdict, reason, ...nameNotes, ...notes, ...unread]
  const places = reasons.flatMap(({ step }, index) => {
    const place = step && placeOf(step)
    const isNoteOnError = index > 0 && isErrorStep(step)
    return place ? { ...place, message: isNoteOnError ? 'This has an error.' : DECIDES } : []
  })
  // If no audit rule matches, the policy itself decides.
  const wholePolicy =
    draft.kind === 'audit-policy' ? [{ object: draft.object, at: atKey([...draft.object.path, 'rules']) }] : []
  return {
    message: sentences.map(withPeriod).join(' '),
    needsDownload: gaps?.some(canBeDownloaded),
    related: places.length > 0 ? places : wholePolicy.map(place => ({ ...place, message: DECIDES })),
  }
}

const DECIDES = 'This decides the answer.'

/** '"Denied"', or for installations that disagree '"Denied" in overlays/prod and "Allowed" in overlays/dev'. */
function formatVerdicts(explanation: Explanation, word: string): string {
  const rows = explanation.table?.map(row => `"${formatHeadline(row)}" in ${formatTargetNames(row.targets)}`)
  if (rows) return listAnd(rows)
  // A kubectl command can send its denied request only in some states of the cluster.
  return word === toExpectedWord(explanation) ? `"${formatHeadline(explanation)}"` : '"Depends"'
}
