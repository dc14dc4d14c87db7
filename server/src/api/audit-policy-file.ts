import type { AuditOutcome } from './explanation.ts'
import type { Problem } from './problem.ts'
import type { ApiRequest } from './request.ts'

/** How kube-apiserver loads a file for --audit-policy-file. */
export interface AuditPolicyFile {
  /** Whether kube-apiserver starts with the file. */
  ok: boolean
  /** The step of loading that fails; "" if none does. */
  stage: '' | 'decode' | 'version' | 'validation' | 'empty'
  /** `path` is like "rules[0].level", or "" for the whole file. */
  errors: { path: string; message: string }[]
  /** What kube-apiserver only logs: unknown and duplicate fields. */
  warnings: string[]
  /** The number of rules; 0 if the file is rejected. */
  rules: number
  /** What `check` reports for the file. Computed on first use. */
  problems: Problem[]
  /** Compiled for many requests; only if the file is valid. */
  evaluate?(request: ApiRequest): AuditOutcome
}
