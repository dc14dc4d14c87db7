/** Doubts a path whose steps are in two folders that nothing ties together. They can be two environments. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { Step } from './step.ts'

/** Marks a step as only possible if the next step, in `rest`, comes from such a folder. Otherwise returns undefined. */
export type FindFolderDoubt = (step: Step, rest: { step: Step }) => Step | undefined

const ACROSS_FOLDERS = 'use an account from another folder'

interface Link {
  step: Step
  rest: Link | undefined
}

/** Whether a path has no other doubt. */
export const isOnlyAcrossFolders = ({ step, rest }: Link): boolean =>
  (step.possibility ?? ACROSS_FOLDERS) === ACROSS_FOLDERS && (!rest || isOnlyAcrossFolders(rest))

export const createFolderDoubtFinder =
  ({ areTied }: ManifestIndex): FindFolderDoubt =>
  (step, rest) => {
    const [first, second] = [step, rest.step].map(({ grant }) => grant.bound?.binding.object)
    if (!first || !second || areTied?.(first, second) !== false) return undefined
    const describe: Step['describe'] = (...names) => `${step.describe(...names)}, if both folders are for one cluster`
    return { ...step, possibility: ACROSS_FOLDERS, describe }
  }
