import type { Diff } from './diff.ts'
import type { ExplainOptions } from './explanation.ts'
import type { RequestProblem } from './request.ts'

export interface AllowOptions extends ExplainOptions {
  /** Grant only the requests, also to a service account. Default: what a program needs to go on working. */
  exact?: boolean | undefined
}

/** The edits that allow some requests. */
export interface Allowance {
  /** The one that is closest to how the files are written comes first. Each allows all requests that an edit can allow. */
  edits: AllowEdit[]
  /** Whether all requests are allowed without an edit. */
  isAllowed: boolean
  /** What the answer assumes, and what would change it: "With networkPolicy.enabled=true: denied". */
  notes?: string[]
  /** What is left to do after the first edit, in sentences: running a generator, or editing other copies. */
  advice?: string[]
  /** The requests that no edit allows. */
  remaining: { request: string; reason: string }[]
  /** Set if a request is invalid. */
  problem?: RequestProblem
}

/** An edit that was applied to a copy of the files, after which the requests were asked again. */
export interface AllowEdit {
  /** What it does, whether that is dangerous, and what else it opens. */
  title: string
  /** The sentences of the title, without periods. The first says what the edit does. */
  sentences: string[]
  /** The files that it changes or adds, each with its whole new text. */
  files: { uri: string; text: string }[]
  /** YAML to apply, for objects that have no safe place in the files, as with a live cluster. */
  objects?: string
  /** What it changes apart from the requests. */
  alsoOpens: Diff
  /** What the title marks as dangerous, each after "can": "read all Secrets". */
  dangers: string[]
  /** How many different users it grants to, and sources it allows to connect. */
  subjectCount: number
  /** The targets that still deny a request, because they have their own copy of the edited object. */
  otherCopies?: string[]
  /** The steps that remain after this edit, in sentences: running a generator, or editing other copies. */
  advice?: string[]
}
