import type { Allowance, AllowOptions } from './allow.ts'
import type { Diff, DiffOptions } from './diff.ts'
import type { FindDownload } from './download.ts'
import type { ExplainOptions, Explanations } from './explanation.ts'
import type { HclParser } from './hcl.ts'
import type { HoldersResult, Permissions, Who } from './permissions.ts'
import type { CheckOptions, Problem } from './problem.ts'
import type { Reach, ReachOptions } from './reach.ts'
import type { ApiRequest, RequestInput } from './request.ts'
import type { TargetDefinition, TargetSummary } from './target.ts'
import type { SourceText } from './text.ts'
import type { Usage, UsageOptions } from './usage.ts'

export interface WorkspaceOptions extends CheckOptions {
  /**
   * The targets that queries are about, as in .whichrule.yaml: [{ kustomize: 'overlays/prod' }]. Default: the
   * discovered targets, which are the Flux and Argo CD entry points, and the kustomizations and charts that nothing else
   * includes. `check`, `diff` and `targets` always use those too.
   */
  targets?: readonly TargetDefinition[] | undefined
  /**
   * The root of the repository, in the form of the files' URIs, without percent-encoding or a final slash: '' for relative
   * paths. If it is set, plain files in `testdata/`, `tests/` and a top-level `test/` are test data, which no cluster has.
   */
  repository?: string | undefined
  /** Looks up downloaded remote charts and resources. Without it, every remote source is reported as unread (a gap). */
  findDownload?: FindDownload | undefined
  /** Needed to read Terraform's files: `await loadHclParser()`. Without it, a module with releases or policies is reported as unread. */
  hclParser?: HclParser | undefined
  /** Sources that are assumed to add no objects if they cannot be read, as in .whichrule.yaml: ['HelmRelease shop/ledger']. */
  assumeEmpty?: readonly string[] | undefined
}

/**
 * The options of one query, which override the workspace's options. `bucketPermission` can only be set for the whole
 * workspace.
 */
export type QuestionOptions<Options> = Omit<Options, 'bucketPermission'>

/**
 * An immutable snapshot of files. Checks and queries evaluate the deployed objects: the output of kustomizations and
 * charts, and all other files as written. Lines and characters in ranges are 0-based, and characters are UTF-16 code
 * units.
 */
export interface Workspace {
  /**
   * Returns a new workspace in which a file has the given text, or is removed if `text` is undefined. The original
   * workspace is unchanged, and both share cached results for the other files.
   *
   * @example
   * workspace.withFile('role.yaml', edited).explain('get pods -n shop --as alice')
   */
  withFile(uri: string, text: string | undefined): Workspace

  /**
   * Lists the targets, each with its assumptions and unread sources.
   *
   * @example
   * workspace.targets().map(({ name }) => name) // ['overlays/dev', 'overlays/prod']
   */
  targets(): TargetSummary[]

  /**
   * Returns the problems, ordered by file and line. Invalid options are reported as problems at the start of the first
   * file.
   *
   * @example
   * workspace.check({ presets: ['security'] }).filter(({ severity }) => severity === 'error')
   */
  check(options?: QuestionOptions<CheckOptions>): Problem[]

  /**
   * Explains which rule decides a request, and why other rules do not. Returns one explanation per audit policy, and
   * one for RBAC, a connection or a mount. A kubectl command can expand to several requests, whose explanations are
   * concatenated. The list is empty if no policy applies. If the request is invalid, the list is empty and has a
   * `problem` property.
   *
   * @example
   * const answers = workspace.explain('shop/web -> shop/db 5432')
   * answers.problem?.message ?? answers[0]?.verdict
   */
  explain(request: RequestInput | string, options?: QuestionOptions<ExplainOptions>): Explanations

  /**
   * Finds edits that allow denied requests, best first. Several requests are combined into one edit. The workspace is
   * not changed. If a request is invalid, the result has no edits and `problem` says why.
   *
   * @example
   * const [best] = workspace.allow('list pods -n shop --as alice').edits
   * best?.files // [{ uri: 'role.yaml', text: 'the whole new text' }]
   */
  allow(
    requests: RequestInput | string | readonly (RequestInput | string)[],
    options?: QuestionOptions<AllowOptions>,
  ): Allowance

  /**
   * Lists a user's permissions, each with its source location. If alternative targets differ, their lists are merged,
   * `onlyIn` marks the entries that only some targets have, and `dependsOn` mentions the difference.
   *
   * @example
   * workspace.permissions({ user: 'alice', groups: ['developers'] }).permissions
   */
  permissions(who: Who, options?: QuestionOptions<ExplainOptions>): Permissions

  /**
   * Lists the subjects that can send a request. The request's own user is ignored. For a kubectl command, the main
   * request is used. For "become cluster-admin", each subject has its `steps`. If the input is invalid or not an API request, the lists are empty and `problem` says why.
   *
   * @example
   * workspace.whoMay('get secrets db -n shop').holders
   */
  whoMay(request: ApiRequest | string, options?: QuestionOptions<ExplainOptions>): HoldersResult

  /**
   * Says of each permission whether an audit log shows it as used or unused, or why that is not known. The workspace must
   * have the audit policy, unless `auditPolicy` names a cloud. Each item of `log` is an event or an export of a log service,
   * as JSON text or parsed; it is read once, and not kept.
   *
   * @example
   * workspace.usage(lines, { prune: true }).pruning?.files // [{ uri: 'role.yaml', text: 'the whole new text' }]
   */
  usage(log: Iterable<string | object>, options?: QuestionOptions<UsageOptions>): Usage

  /**
   * Computes the allowed connections between workloads, with the deciding policies and rules. If `workload` matches
   * nothing, `inScope` is 0.
   *
   * @example
   * workspace.reach({ workload: 'shop/*' }).ends
   */
  reach(options?: QuestionOptions<ReachOptions>): Reach

  /**
   * Computes the access that these files open and close compared with `baseline`. The baseline must be the complete
   * earlier version, because any file that it lacks counts as new.
   *
   * @example
   * workspace.diff([{ uri: 'role.yaml', text: committed }]).permissions.filter(({ danger }) => danger)
   */
  diff(baseline: readonly SourceText[], options?: QuestionOptions<DiffOptions>): Diff
}
