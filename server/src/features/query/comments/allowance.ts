import type { DeployedObjects } from '../../../analyzers/deployed-objects.ts'
import { memoize } from '../../../base/memoize.ts'
import type { Task } from '../../../base/task.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import type { SupportedObject } from '../../../workspace/supported-objects.ts'
import type { YamlDocument } from '../../../yaml/document.ts'

/** What the answers to comments can still cost (see Steps). Each request may have to be compared with every rule. */
export interface Allowance {
  left: number
}

/** Less than a second, for each MB of the files that answer. */
const MAX_COST = 600_000
const MB = 1_000_000

const megabytesOf = ({ documents }: DeployedObjects): number =>
  documents().reduce((sum, { document }) => sum + document.document.text.length, 0) / MB

export const fileAllowance = (deployed: DeployedObjects | undefined): Allowance => ({
  left: MAX_COST * Math.max(1, deployed?.memo(megabytesOf) ?? 0),
})

/** The related files, if the answers of these objects depend on them. */
export function deployedFor(
  objects: readonly SupportedObject[],
  { deployed }: FeatureOptions,
): DeployedObjects | undefined {
  const related = objects.find(({ analyzer }) => analyzer.partitionKey)
  return related && deployed?.(related.analyzer)
}

/** Returns undefined as soon as nothing is left. */
export function* within<T>(allowance: Allowance, steps: Task<T>): Task<T | undefined> {
  while (allowance.left > 0) {
    const step = steps.next()
    if (step.done) return step.value
    allowance.left -= step.value ?? 0
    yield
  }
  return undefined
}

/** The documents of a file share one allowance. One that only asks its own objects has a part that depends on its size. */
export function allowanceOf(uri: string, document: YamlDocument, deployed: DeployedObjects | undefined): Allowance {
  if (!deployed) return { left: MAX_COST * (0.1 + document.text.length / MB) }
  const { file, spent } = deployed.memo(createAccounts)(uri)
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

const createAccounts = (deployed: DeployedObjects) =>
  memoize((_uri: string) => ({ file: fileAllowance(deployed), spent: new Map<YamlDocument, number>() }))
