import type { ExplanationDraft } from '../../../analyzers/contract/explanation.ts'
import { hasRejectedDriver } from '../../../api/answer-notes.ts'
import type { Explanation, VerdictWord } from '../../../api/explanation.ts'
import { chooseVerdictWord } from '../verdict.ts'

/** "not loaded" is not in `ANSWER_WORDS`, so an audit policy that kube-apiserver rejects meets no expectation. */
const WORD_OF_VERDICT: Readonly<Record<Exclude<VerdictWord, 'Logged' | 'Not logged'>, string>> = {
  Allowed: 'allowed',
  Denied: 'denied',
  Depends: 'depends',
  'Does not load': 'not loaded',
  'Can be mounted': 'mounted',
  'Not mounted': 'not mounted',
}

/** Returns the word with which an expectation states a verdict. For an audit policy, that is the level. */
export function toExpectedWord({
  word,
  outcome,
}: Pick<Explanation, 'word'> & Partial<Pick<Explanation, 'outcome'>>): string {
  // Without its CSIDriver, a pod can wait for an attacher that does not exist.
  if (word === 'Can be mounted' && outcome && hasRejectedDriver({ outcome })) return WORD_OF_VERDICT.Depends
  if (word !== 'Logged' && word !== 'Not logged') return WORD_OF_VERDICT[word]
  return outcome && 'level' in outcome ? outcome.level : 'None'
}

export const answerWord = (answer: ExplanationDraft): string =>
  toExpectedWord({ word: chooseVerdictWord(answer).word, outcome: answer.outcome })
