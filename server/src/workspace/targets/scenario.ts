/** A scenario is one way in which the files may be installed. It is plain data, so it can also be built after an edit. */

import type { Target } from './target.ts'

export interface Scenario {
  targets: readonly TargetId[]
  /** The optional parts that are enabled. */
  parts: readonly string[]
  /** How it differs from the targets as the files state them. */
  guesses: readonly Guess[]
}

/** Each `target` is the path of one of the scenario's targets. */
export type Guess =
  /** The chart in the folder `chart` also gets these values files. */
  | { type: 'values'; target: string; chart: string; files: readonly string[] }
  | { type: 'toggle'; target: string; set: readonly string[] }
  /** The cluster has these APIs of an add-on. */
  | { type: 'apis'; apis: readonly string[] }
  /** Optional parts are applied. */
  | { type: 'enable'; parts: readonly string[] }
  | { type: 'add'; added: TargetId }
  /** With `root`, only the Flux roots in that folder are left out. */
  | { type: 'omit'; target: string; root?: string | undefined }
  /** A script does not enter a branch, and so installs none of its releases. */
  | { type: 'skip'; target: string; condition: string }

export type TargetId = { source: Exclude<Target['source'], 'chart'>; path: string } | ReleaseId

/** All that is needed to render a release again. */
export interface ReleaseId {
  source: 'chart'
  path: string
  release: string
  namespace: string
  valuesFiles: readonly string[]
  set: readonly string[]
  apiVersions: readonly string[] | undefined
  /** Set if only the templates for these kinds are rendered. */
  onlyKinds?: readonly string[]
}

export const withGuesses = (scenario: Scenario, ...guesses: readonly Guess[]): Scenario => ({
  ...scenario,
  guesses: [...scenario.guesses, ...guesses],
})
