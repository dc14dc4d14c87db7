import type { ExplanationDraft } from '../../analyzers/explanation.ts'
import type { Explanation } from '../../api/explanation.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
import { requestTitle } from '../../request/format-request.ts'
import { EXISTS, IS_NEW } from '../../request/kubectl/commands.ts'

/** The answer for a command that sends several requests. */
export interface Overall {
  /** The index of the request that the answer is about: the first one that fails, or else the main one. */
  deciding: number
  /** "Denied: patch deployments.apps/scale web in shop · alice"; undefined if RBAC is not in the files. */
  text?: string
}

type CommandAnswers = readonly { request: Request; explanations: readonly (Explanation | ExplanationDraft)[] }[]

/** `main` is the index of the request that the command is for. */
export function overall(answers: CommandAnswers, main = 0): Overall {
  const verdicts = answers.map(verdictsOf)
  if (verdicts.filter(({ length }) => length > 0).length < 2) return { deciding: main }
  const { deciding, verdict, condition } = decideCommand(answers, main)
  const failed = answers[deciding]?.request
  if (verdict && failed) {
    const start = condition ? `Depends on whether ${condition}. If so, ${verdict.toLowerCase()}` : verdict
    return { deciding, text: `${start}: ${requestTitle(failed)}` }
  }
  const dispensable = verdicts.findIndex(own => own.some(one => one !== 'Allowed'))
  const request = answers[dispensable]?.request
  return request
    ? { deciding: main, text: `Allowed: the command also works without ${requestTitle(request)}` }
    : { deciding: main, text: `Allowed: all ${answers.length} requests` }
}

interface Decision {
  /** The index of the first request that makes the command fail, or else of the main one. */
  deciding: number
  /** That of a request that fails. */
  verdict?: string
  /** The command only fails in this state of the cluster. */
  condition?: string
}

/** A command fails with any request that is not optional. A certain failure comes before a possible one. */
export function decideCommand(answers: CommandAnswers, main = 0): Decision {
  const failing = (verdict: string) =>
    answers.flatMap((answer, deciding) => {
      const { request } = answer
      const fails = 'verb' in request && !request.isOptional && verdictsOf(answer).includes(verdict)
      return fails ? [{ deciding, verdict, request }] : []
    })
  const denied = failing('Denied')
  const certain = denied.find(
    ({ request }) => !request.onlyIf || denied.some(one => isOtherState(request, one.request)),
  )
  if (certain) return certain
  const [possible] = [...denied, ...failing('Depends')]
  return possible ? { ...possible, condition: possible.request.onlyIf } : { deciding: main }
}

/** Whether the second request creates the object that the first one changes. */
const isOtherState = (change: ApiRequest, create: ApiRequest): boolean =>
  change.onlyIf === EXISTS &&
  create.onlyIf === IS_NEW &&
  (['apiGroup', 'resource', 'namespace'] as const).every(key => change[key] === create[key])

const VERDICTS: Readonly<Record<string, string>> = { true: 'Allowed', false: 'Denied' }

const verdictsOf = ({ explanations }: CommandAnswers[number]): string[] =>
  explanations.flatMap(({ kind, outcome }) => (kind === 'rbac' ? [VERDICTS[String(outcome.allowed)] ?? 'Depends'] : []))
