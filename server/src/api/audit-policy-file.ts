import type { AuditOutcome } from './explanation.ts'
import type { Problem } from './problem.ts'
import type { ApiRequest } from './request.ts'

/** The result of loading a file the way kube-apiserver loads --audit-policy-file. */
export interface AuditPolicyFile {
  /** Whether kube-apiserver starts with the file. */
  ok: boolean
  /** The step of loading that fails; "" if none does. */
  stage: '' | 'decode' | 'version' | 'validation' | 'empty'
  /** The errors that prevent loading. `path` is a field path such as "rules[0].level", or "" for the whole file. */
  errors: { path: string; message: string }[]
  /** Non-fatal problems that kube-apiserver only logs: unknown and duplicate fields. */
  warnings: string[]
  /** The number of rules; 0 if the file is rejected. */
  rules: number
  /** The problems that `check` reports for the file. Computed on first use. */
  problems: Problem[]
  /** Evaluates a request against the precompiled rules. Absent unless `ok` is true. */
  evaluate?(request: ApiRequest): AuditOutcome
}
