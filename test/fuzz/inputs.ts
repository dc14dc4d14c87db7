import { type Random, randomFrom } from '../support/random.ts'
import type { Input } from './input.ts'
import { mutated, mutatedRequest } from './mutators.ts'
import { seedRequests, seedTexts } from './texts.ts'

const pick = <T>(random: Random, from: readonly T[]): T => from[random(from.length)] as T

/** Loads the seed corpus, and returns a deterministic generator of inputs. */
export function openInputs(): (seed: number) => Input {
  const groups = seedTexts()
  const requests = seedRequests()
  return seed => {
    const random = randomFrom(seed)
    const someText = () => pick(random, pick(random, groups))
    const text = mutated(someText(), random, someText())
    const request = mutatedRequest(pick(random, requests), random, pick(random, requests))
    return { text, at: random(text.length + 1), request }
  }
}
