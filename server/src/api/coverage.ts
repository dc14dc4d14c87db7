import type { AuditLevel } from './explanation.ts'

export interface CoverageOptions {
  /** A version such as "1.36". Default: the newest supported version. */
  kubernetesVersion?: string | undefined
  /** Further requests to list, by title: `{ 'Read a certificate': ['get certificates.cert-manager.io web -n shop'] }`. */
  operations?: Readonly<Record<string, readonly string[]>> | undefined
}

/** How an audit policy logs security-sensitive operations. */
export interface Coverage {
  /** One entry for each request of each operation. */
  operations: RecordedRequest[]
  /**
   * Variants of the operations with another user, namespace or name that get a different level, or that a different rule
   * drops.
   */
  exceptions: RecordedRequest[]
  /**
   * The unknowns that can change the result, such as "template values in rules 1 and 2". Templated rules are skipped,
   * and only the first policy in a file is evaluated. Empty if the result is definite and complete.
   */
  dependsOn: string[]
  /**
   * The 0-based indexes of the templated rules. Present whenever the result depends on a template, so it can be empty.
   */
  templatedRules?: number[]
  /** The file has further audit policies, which are not evaluated. */
  hasOtherPolicies?: true
  /** The rules list too many users, namespaces and names to try them all, so `exceptions` can be incomplete. */
  hasUnlistedExceptions?: true
  /** Always empty, because an audit policy is not applied to a cluster. */
  targets: string[]
  /** How the policy would handle the events of existing audit logs. Only set by the command line, with --log. */
  log?: LogCoverage
}

export interface RecordedRequest extends Recording {
  /** The operation's ID, such as "read-secret". Consecutive requests of one operation share it. */
  id: string
  /** The operation's title: "Read a Secret". */
  title: string
  /** The heading for several operations: "Credentials and configuration". */
  group: string
  /** The request in text form: "get secrets db -n shop --as alice". */
  request: string
  /** The content of the request's audit events. */
  contains: 'nothing' | 'metadata' | 'the request body' | 'the response body' | 'both bodies'
}

export interface Recording {
  level: AuditLevel
  /** The 0-based index of the rule that matches; -1 if none does. */
  rule: number
}

export interface LogVolume {
  events: number
  bytes: number
}

/**
 * The result of replaying an audit log against a policy. Requests that the log's original policy did not record are
 * unknown.
 */
export interface LogCoverage extends LogVolume {
  /** The number of lines and JSON values that are not audit events, for example because they are damaged. */
  unread: number
  /** The log volume per matching rule, sorted by size. */
  rules: LogRule[]
  /**
   * The 0-based indexes of the rules that match no event. Rules with level None are excluded, because a log usually
   * lacks their events.
   */
  unused: number[]
  /**
   * The estimated log size in bytes with this policy, after removing the events, bodies and managed fields that it
   * drops.
   */
  predictedBytes: number
  /**
   * The events that the policy would log at a higher level. They may gain bodies of unknown size, which
   * `predictedBytes` does not include.
   */
  higherLevel: LogVolume
  /** Set if the log has too many distinct events to track. The sizes of the sources are then lower bounds. */
  areSourcesEstimated?: true
  /** Set for entries of GKE. The sizes are then those of the fields that Whichrule reads, and not of the logged events. */
  areSizesUnknown?: true
  /**
   * Suggested rules that drop the largest sources but no sensitive operation. They must be inserted at the top of the
   * policy.
   */
  suggestions: LogSuggestion[]
}

export interface LogRule extends Recording, LogVolume {
  /**
   * Set if these events are not logged because the policy omits their stage. The same rule can still log other events.
   */
  isStageOmitted?: true
  /** The 12 sources with the most bytes. The volume of the rule also includes all others. */
  sources: LogSource[]
}

export interface LogSource extends LogVolume {
  verb: string
  /** "deployments.apps/status", or the path of a non-resource request. */
  requestTarget: string
  /** The user name, or system:nodes for all nodes. Absent if authentication failed. */
  user?: string
}

export interface LogSuggestion extends LogVolume {
  /** A rule of an audit policy. */
  rule: { level: 'None'; [field: string]: unknown }
}
