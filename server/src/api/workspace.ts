import type { Allowance, AllowOptions } from './allow.ts'
import type { Diff, DiffOptions } from './diff.ts'
import type { FindDownload } from './download.ts'
import type { ExplainOptions, Explanations } from './explanation.ts'
import type { HoldersResult, Permissions, Who } from './permissions.ts'
import type { CheckOptions, Problem } from './problem.ts'
import type { Reach, ReachOptions } from './reach.ts'
import type { ApiRequest, Request } from './request.ts'
import type { TargetDefinition, TargetSummary } from './target.ts'
import type { SourceText } from './text.ts'

export interface WorkspaceOptions extends CheckOptions {
  /**
   * What is deployed next to the plain files: [{ kustomize: 'overlays/prod' }]. Default: the entry points of Flux and Argo CD, or
   * else all kustomizations and charts that no other one takes in.
   */
  targets?: readonly TargetDefinition[] | undefined
  /** Finds remote charts and resources that were downloaded. Without it, each of them is a gap. */
  findDownload?: FindDownload | undefined
}

/** The options of one question. They override those of the workspace, whose `bucketPermission` applies to all. */
export type QuestionOptions<Options> = Omit<Options, 'bucketPermission'>

/**
 * Files at one moment. Problems and answers are about what they deploy: what kustomize and Helm build from the kustomizations
 * and charts among them, and the other files as they are written. Lines and characters in ranges count from 0, in UTF-16 units.
 */
export interface Workspace {
  /**
   * Another workspace in which a file has this text; undefined removes the file. This one stays as it is, and both share what
   * was read from the other files.
   *
   * @example
   * workspace.withFile('role.yaml', edited).explain('get pods -n shop --as alice')
   */
  withFile(uri: string, text: string | undefined): Workspace

  /**
   * The targets, with what is assumed and what is not known about each.
   *
   * @example
   * workspace.targets().map(({ name }) => name) // ['overlays/dev', 'overlays/prod']
   */
  targets(): TargetSummary[]

  /**
   * The problems, in the order of the files and of their lines. Invalid options are problems at the start of the first file.
   *
   * @example
   * workspace.check({ presets: ['security'] }).filter(({ severity }) => severity === 'error')
   */
  check(options?: QuestionOptions<CheckOptions>): Problem[]

  /**
   * Which rule decides a request, and why not the others: an explanation for each audit policy, and one for RBAC, a connection or
   * a mount. A text can be several requests (a kubectl command), whose explanations follow each other. If no policy applies, the
   * list is empty. If the request is invalid, it is empty and has `problem`.
   *
   * @example
   * const answers = workspace.explain('shop/web -> shop/db 5432')
   * answers.problem?.message ?? answers[0]?.verdict
   */
  explain(request: Request | string, options?: QuestionOptions<ExplainOptions>): Explanations

  /**
   * The edits that allow requests that are denied, the best first. Several requests are allowed by one edit.
   *
   * @example
   * const [best] = workspace.allow('list pods -n shop --as alice').edits
   * best?.files // [{ uri: 'role.yaml', text: 'the whole new text' }]
   */
  allow(requests: Request | string | readonly (Request | string)[], options?: QuestionOptions<AllowOptions>): Allowance

  /**
   * What a user can do, with the lines that allow it. If targets differ, it is the longest list, and `dependsOn` says so.
   *
   * @example
   * workspace.permissions({ user: 'alice', groups: ['developers'] }).permissions
   */
  permissions(who: Who, options?: QuestionOptions<ExplainOptions>): Permissions

  /**
   * Who can send a request. Its user is ignored, and of a kubectl command the main request is used. If it is invalid or not one
   * to the API server, the lists are empty and `problem` says why.
   *
   * @example
   * workspace.whoMay('get secrets db -n shop').holders
   */
  whoMay(request: ApiRequest | string, options?: QuestionOptions<ExplainOptions>): HoldersResult

  /**
   * The connections that are allowed between workloads, with the policies and rules that decide. If `workload` names none,
   * `inScope` is 0.
   *
   * @example
   * workspace.reach({ workload: 'shop/*' }).ends
   */
  reach(options?: QuestionOptions<ReachOptions>): Reach

  /**
   * What these files open and close, compared with an earlier version of all of them. A file that `baseline` lacks is new.
   *
   * @example
   * workspace.diff([{ uri: 'role.yaml', text: committed }]).permissions.filter(({ danger }) => danger)
   */
  diff(baseline: readonly SourceText[], options?: QuestionOptions<DiffOptions>): Diff
}
