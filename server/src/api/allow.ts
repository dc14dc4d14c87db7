import type { Diff } from './diff.ts'
import type { ExplainOptions } from './explanation.ts'
import type { RequestProblem } from './request.ts'

export interface AllowOptions extends ExplainOptions {
  /**
   * Grants exactly the requests and nothing else. By default, a service account also gets the related permissions that
   * it needs to keep working.
   */
  exact?: boolean | undefined
}

/** The result of `allow`: alternative edits that allow the requests. */
export interface Allowance {
  /**
   * Alternative edits, starting with the best fit for the repository's conventions. Each allows all requests except
   * those in `remaining`.
   */
  edits: AllowEdit[]
  /** Whether all requests are allowed without an edit. */
  isAllowed: boolean
  /** Set with `isAllowed` if a less likely installation denies a request: the installations that allow it. */
  allowedIn?: string[]
  /** The assumptions, and the toggles that would change the answer: "With networkPolicy.enabled=true: denied". */
  notes?: string[]
  /**
   * The manual steps that remain after the first edit, as sentences, such as running a generator or editing other
   * copies. With `allowedIn`, it says how to select the installation that denies.
   */
  advice?: string[]
  /** The requests that no edit allows. */
  remaining: { request: string; reason: string }[]
  /** Set if a request is invalid. */
  problem?: RequestProblem
}

/** An edit that was verified by applying it to an in-memory copy of the files and evaluating the requests again. */
export interface AllowEdit {
  /** A description of the edit, including its dangers and side effects. */
  title: string
  /** The sentences of the title, without periods. The first says what the edit does. */
  sentences: string[]
  /** The changed or added files, each with its complete new text. The command line omits the text of a file with a Secret or Helm values. */
  files: { uri: string; text: string }[]
  /** YAML to apply, for objects that have no safe place in the files, as with a live cluster. */
  objects?: string
  /** The edit's side effects: all changes other than allowing the requests. */
  alsoOpens: Diff
  /** The dangers that the title mentions. Each completes the phrase "can ...", such as "read all Secrets". */
  dangers: string[]
  /** The number of distinct users and connection sources whose requests the edit allows. */
  subjectCount: number
  /** The targets that still deny a request, because they have their own copy of the edited object. */
  otherCopies?: string[]
  /** The steps that remain after this edit, in sentences: running a generator, or editing other copies. */
  advice?: string[]
}
