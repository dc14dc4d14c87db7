import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import type { Explanation } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { requestTitle } from '../../request/format-request.ts'

/** The answer for a command that sends several requests. */
export interface Overall {
  /** The index of the request that the answer is about: the first one that fails, or else the main one. */
  deciding: number
  /** "Denied: patch deployments.apps/scale web in shop · alice"; undefined if RBAC is not in the files. */
  text?: string
}

/** `main` is the index of the request that the command is for. */
export function overall(
  answers: readonly { request: Request; explanations: readonly Explanation[] }[],
  main = 0,
): Overall {
  const verdicts = answers.map(verdictsOf)
  if (answers.length < 2 || verdicts.every(({ length }) => length === 0)) return { deciding: main }
  const failing = firstFailure(verdicts, main)
  const failed = failing && answers[failing.index]
  if (failed) return { deciding: failing.index, text: `${failing.verdict}: ${requestTitle(failed.request)}` }
  const deciding = verdicts.findIndex(own => own.some(verdict => verdict !== 'Allowed'))
  const request = answers[deciding]?.request
  return request
    ? { deciding, text: `Allowed, except ${requestTitle(request)}` }
    : { deciding: main, text: `Allowed: all ${answers.length} requests` }
}

type CommandAnswers = readonly { explanations: readonly (Explanation | ExplanationDraft)[] }[]

/** The index of the request whose answer is that of the whole command: the first one that fails, or else the main one. */
export const decidingRequest = (answers: CommandAnswers, main = 0): number =>
  firstFailure(answers.map(verdictsOf), main)?.index ?? main

/** kubectl stops at the first error, so the main request needs those before it. */
function firstFailure(verdicts: readonly string[][], main: number): { index: number; verdict: string } | undefined {
  const needed = verdicts.slice(0, main + 1)
  for (const verdict of ['Denied', 'Depends']) {
    const index = needed.findIndex(own => own.includes(verdict))
    if (index >= 0) return { index, verdict }
  }
  return undefined
}

const VERDICTS: Readonly<Record<string, string>> = { true: 'Allowed', false: 'Denied' }

const verdictsOf = ({ explanations }: CommandAnswers[number]): string[] =>
  explanations.flatMap(({ kind, outcome }) => (kind === 'rbac' ? [VERDICTS[String(outcome.allowed)] ?? 'Depends'] : []))
