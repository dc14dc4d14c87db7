import type { RelatedObjects } from '../../../analyzers/deployed-objects.ts'
import { memoize } from '../../../base/memoize.ts'
import type { Steps } from '../../../base/task.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { Recognised } from '../../../workspace/supported-objects.ts'
import type { YamlDocument } from '../../../yaml/document.ts'

/** What the answers to comments can still cost (see Steps). Each request may have to be compared with every rule. */
export interface Allowance {
  left: number
}

/** Less than a second, for each MB of the files that answer. */
const MOST_COST = 600_000
const MB = 1_000_000

const megabytesOf = ({ documents }: RelatedObjects): number =>
  documents().reduce((sum, { document }) => sum + document.document.text.length, 0) / MB

export const fileAllowance = (around: RelatedObjects | undefined): Allowance => ({
  left: MOST_COST * Math.max(1, around?.shared(megabytesOf) ?? 0),
})

/** The related files, if the answers of these objects depend on them. */
export function aroundOf(objects: readonly Recognised[], { around }: FeatureOptions): RelatedObjects | undefined {
  const related = objects.find(({ kind }) => kind.neighbours)
  return related && around?.(related.kind)
}

/** Returns undefined as soon as nothing is left. */
export function* within<T>(allowance: Allowance, steps: Steps<T>): Steps<T | undefined> {
  while (allowance.left > 0) {
    const step = steps.next()
    if (step.done) return step.value
    allowance.left -= step.value ?? 0
    yield
  }
  return undefined
}

/** The documents of a file share one allowance. One that only asks its own objects has a part that depends on its size. */
export function allowanceOf(uri: string, document: YamlDocument, around: RelatedObjects | undefined): Allowance {
  if (!around) return { left: MOST_COST * (0.1 + document.text.length / MB) }
  const { file, spent } = around.shared(openAccounts)(uri)
  // An editor checks a document many times, and only the last time counts.
  file.left += spent.get(document) ?? 0
  spent.delete(document)
  return {
    get left() {
      return file.left
    },
    set left(left) {
      spent.set(document, (spent.get(document) ?? 0) + file.left - left)
      file.left = left
    },
  }
}

const openAccounts = (around: RelatedObjects) =>
  memoize((_uri: string) => ({ file: fileAllowance(around), spent: new Map<YamlDocument, number>() }))
