import type { AnswerSentence, Explanation } from '../../server/src/api/explanation.ts'

/** Returns the sentences that follow an answer's reason. */
export const notesOf = ({ sentences }: Explanation): string[] => sentences.slice(1).map(({ text }) => text)

/** Returns the sentence that says which sources were not read. */
export const findUnread = (sentences: readonly AnswerSentence[] = []): string | undefined =>
  sentences.find(({ topic }) => topic === 'unread')?.text
