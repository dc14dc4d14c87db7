import type { RequestAttributes } from '../../../request/normalize.ts'
import type { Dimension, MatchBox } from './boxes.ts'

/** The values of one part of a request, the most common first. */
export interface Stage extends Dimension {
  values: readonly Partial<RequestAttributes>[]
  /** Values with different kinds are never the same, because different events are logged for them. */
  kindOf?(value: Partial<RequestAttributes>): string
  /** Whether such a request can exist. */
  isPossible?(request: RequestAttributes): boolean
  /** Whether people know such requests. Others are only examples if nothing else is. */
  isUsual?(request: RequestAttributes): boolean
}

/** Requests for which the same boxes can still match. */
interface State {
  /** One bit for each box, for each policy. */
  alive: readonly bigint[]
  kinds: string
  request: RequestAttributes
}

/** The most steps, which take about a second. */
const MAX_STEPS = 400_000

/**
 * One request for each class that the policies can distinguish; undefined if there are too many. The parts of a request are
 * chosen one after the other. Choices that leave the same boxes are one state, and a box that certainly matches
 * replaces all later ones, so there are few states.
 */
export function distinctRequests(
  policies: readonly (readonly MatchBox[])[],
  stages: readonly Stage[],
  start: RequestAttributes,
): RequestAttributes[] | undefined {
  let steps = 0
  let states: State[] = [{ alive: policies.map(boxes => (1n << BigInt(boxes.length)) - 1n), kinds: '', request: start }]
  for (const [i, stage] of stages.entries()) {
    const later = stages.slice(i + 1)
    const certain = policies.map(boxes => maskOf(boxes, box => later.every(one => one.isFree(box))))
    const choices = choicesOf(policies, stage, start)
    const next = new Map<string, State>()
    for (const { alive, kinds, request } of states) {
      for (const { values, kind, masks } of choices) {
        if (++steps > MAX_STEPS) return undefined
        const chosen = exampleOf(values, request, stage)
        if (!chosen) continue
        const left = alive.map((bits, p) => untilFirst(bits & (masks[p] ?? 0n), certain[p] ?? 0n))
        const key = [kinds, kind, ...left.map(bits => bits.toString(32))].join(' ')
        if (!next.has(key)) next.set(key, { alive: left, kinds: `${kinds} ${kind}`, request: chosen })
      }
    }
    states = [...next.values()]
  }
  return states.map(({ request }) => request)
}

/** Values that no box distinguishes. */
interface ValueChoice {
  values: Partial<RequestAttributes>[]
  kind: string
  masks: readonly bigint[]
}

function choicesOf(policies: readonly (readonly MatchBox[])[], stage: Stage, start: RequestAttributes): ValueChoice[] {
  const choices = new Map<string, ValueChoice>()
  for (const value of stage.values) {
    const request = { ...start, ...value }
    const masks = policies.map(boxes => maskOf(boxes, box => stage.holds(box, request)))
    const kind = stage.kindOf?.(value) ?? ''
    const key = [kind, ...masks.map(bits => bits.toString(32))].join(' ')
    const known = choices.get(key)
    if (known) known.values.push(value)
    else choices.set(key, { values: [value], kind, masks })
  }
  return [...choices.values()]
}

function exampleOf(values: Stage['values'], request: RequestAttributes, stage: Stage): RequestAttributes | undefined {
  const possible = values.map(value => ({ ...request, ...value })).filter(one => stage.isPossible?.(one) ?? true)
  return possible.find(one => stage.isUsual?.(one) ?? true) ?? possible[0]
}

const maskOf = (boxes: readonly MatchBox[], isIn: (box: MatchBox) => boolean): bigint =>
  BigInt(
    `0b0${[...boxes]
      .reverse()
      .map(box => (isIn(box) ? 1 : 0))
      .join('')}`,
  )

/** The boxes up to the first one that certainly matches. */
function untilFirst(alive: bigint, certain: bigint): bigint {
  const sure = alive & certain
  return sure === 0n ? alive : alive & (((sure & -sure) << 1n) - 1n)
}
