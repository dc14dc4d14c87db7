import type { ExplainOptions } from './explanation.ts'
import type { PlaceInFile, Who } from './permissions.ts'
import type { AnswerProvenance } from './target.ts'
import type { Range } from './text.ts'

export interface UsageOptions extends ExplainOptions {
  /** Only the roles of this user are listed. The events of all their subjects still count. */
  who?: Who | undefined
  /** Also computes the edit that removes the unused permissions. */
  prune?: boolean | undefined
  /** The policy that wrote the log: "eks", "aks", or the URI of a file in the workspace. Default: those in the files. */
  auditPolicy?: string | undefined
  /** In hours. Nothing is unused if the logs span less. Default: 24. */
  minimumPeriod?: number | undefined
}

/** Which permissions of the roles in the files an audit log shows in use. */
export interface Usage extends AnswerProvenance {
  log: LogPeriod
  /** The audit policies that counted: "audit-policy.yaml", or "the audit policy that AKS published in August 2026". */
  auditPolicies?: string[]
  /** Set if that policy is one of a cloud, and is in no file. */
  isPolicyPublished?: true
  /** In the order of the roles and their rules. */
  permissions: PermissionUsage[]
  /** If set, no permission is unused. With 'several-installations', the list is empty. */
  problem?: {
    id:
      | 'no-events'
      | 'no-policy'
      | 'wrong-policy'
      | 'short-log'
      | 'partial-log'
      | 'several-clusters'
      | 'several-installations'
    message: string
  }
  /** Only with the option `prune`. */
  pruning?: Pruning
}

export interface LogPeriod {
  /** The stages of one request count as one event. */
  events: number
  /** The times of the first and the last event, in ISO 8601. Absent if no event has one. */
  from?: string
  to?: string
  /** The time that the files cover together, without the gaps between them. */
  seconds?: number
  /** The number of lines and JSON values that are not audit events. */
  unread: number
}

/** One verb on one resource or URL of a rule. Its location is that of the rule. */
export interface PermissionUsage extends Omit<PlaceInFile, 'onlyIn'> {
  /** "Role shop/reader" */
  role: string
  /** For a rule with the verb "*", each verb of the resource is listed. */
  verb: string
  /** The groups of the rule that have the resource. Empty for a URL. */
  apiGroups: string[]
  /** An item of `resources` or `nonResourceURLs`. */
  resource: string
  resourceNames: string[]
  status: 'used' | 'unused' | 'not known'
  events: number
  /** Why it is not known: "a client lists before it watches". */
  reason?: string
  /** Set if the reason holds for every permission of the role that has no event. */
  isForWholeRole?: true
  /** The audit rule that does not log it, or the policy if no rule matches. */
  auditRule?: { uri: string; range: Range }
}

/** An edit that was verified on an in-memory copy of the files. It removes only permissions with the status 'unused'. */
export interface Pruning {
  /** The changed files, each with its complete new text. The command line omits the text of a file with a Secret or Helm values. */
  files: { uri: string; text: string }[]
  /** The number of permissions that the edit removes. */
  removed: number
  /** The roles whose unused permissions stay, each with the reason as a sentence. The location is that of such a rule. */
  refusals: { role: string; reason: string; uri: string; range: Range }[]
}
