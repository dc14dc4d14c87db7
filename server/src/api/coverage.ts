import type { AuditLevel } from './explanation.ts'

export interface CoverageOptions {
  /** "1.36". Default: the newest supported version. */
  kubernetesVersion?: string | undefined
  /** Further requests to list, by title: `{ 'Read a certificate': ['get certificates.cert-manager.io web -n shop'] }`. */
  operations?: Readonly<Record<string, readonly string[]>> | undefined
}

/** What an audit policy records of the sensitive operations. */
export interface Coverage {
  /** One entry for each request of each operation. */
  operations: RecordedRequest[]
  /** Requests of the same operations by other users or in another namespace, if they get another level or another rule drops them. */
  exceptions: RecordedRequest[]
  /**
   * What the files do not show, such as "template values in rules 1 and 2". Such rules are left
   * out, and of several policies in a file only the first is used. Empty if the answers are definite and complete.
   */
  dependsOn: string[]
  /** For a template that the levels depend on: the 0-based indexes of the rules that it fills in. It can be empty. */
  templatedRules?: number[]
  /** The file has further audit policies, which are not evaluated. */
  hasOtherPolicies?: true
  /** Always empty, because an audit policy is not applied to a cluster. */
  targets: string[]
  /** What the policy does with the events of audit logs. Only the command line reads them, with --log. */
  log?: LogCoverage
}

export interface RecordedRequest extends Recording {
  /** The id of the operation: "read-secret". Several requests in a row have the same one. */
  id: string
  /** "Read a Secret" */
  title: string
  /** The heading for several operations: "Credentials and configuration". */
  group: string
  /** "get secrets db -n shop --as alice" */
  request: string
  /** What its events contain. */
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

/** A log contains only what its own policy logged, so nothing is known about other requests. */
export interface LogCoverage extends LogVolume {
  /** The number of lines that are not audit events, for example because they are damaged. */
  unread: number
  /** Which rules decide, by size. */
  rules: LogRule[]
  /** The 0-based indexes of the rules that match no event. Not those with level None, whose events a log usually lacks. */
  unused: number[]
  /** About how large the log would be with this policy: without the events, bodies and managed fields that it drops. */
  predictedBytes: number
  /** Events that the policy would log at a higher level, and that can then have further bodies. These are unknown, so `predictedBytes` lacks them. */
  higherLevel: LogVolume
  /** The log has too many different events to keep all of them, so the sizes of sources are lower bounds. */
  areSourcesEstimated?: true
  /** Rules that would drop the largest sources, but none of the operations. They have to be the first ones. */
  suggestions: LogSuggestion[]
}

export interface LogRule extends Recording, LogVolume {
  /** The policy omits the stage of these events, so it does not log them. The rule can have other events that it logs. */
  isStageOmitted?: true
  /** The 12 sources with the most bytes. The volume of the rule also includes all others. */
  sources: LogSource[]
}

export interface LogSource extends LogVolume {
  verb: string
  /** "deployments.apps/status", or the path of a non-resource request. */
  requestTarget: string
  /** A user, or system:nodes for all nodes. undefined: authentication failed. */
  user?: string
}

export interface LogSuggestion extends LogVolume {
  /** A rule of an audit policy. */
  rule: { level: 'None'; [field: string]: unknown }
}
