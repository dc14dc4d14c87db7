/** Reads --audit-policy, which names a cloud or a file. */

import { resolve } from 'node:path'
import { findPublishedPolicy } from '../../analyzers/audit-policy/model/published-policies.ts'
import type { SourceText } from '../../api/text.ts'
import { isFileAt } from '../../node/files/walk.ts'
import { CommandError } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'

export const AUDIT_POLICY_VALUE = { value: 'eks|aks|FILE', isPath: true } as const

export interface NamedAuditPolicy {
  /** "eks", "aks" or the path of a file. */
  name: string
  /** Set for the policy of a cloud. */
  published?: { source: SourceText; title: string }
}

/** The name of a cloud wins over a file or folder of that name. */
export function parseAuditPolicyOption(
  word: string | undefined,
  { cwd, tree }: Terminal,
): NamedAuditPolicy | undefined {
  if (word === undefined) return undefined
  const name = word.toLowerCase()
  const published = findPublishedPolicy(name)
  if (published) return { name, published }
  if (isFileAt(tree, resolve(cwd, word))) return { name: word }
  throw new CommandError(
    name === 'gke'
      ? 'GKE does not publish its whole audit policy. --audit-policy needs eks, aks or a file.'
      : `--audit-policy needs eks, aks or a file, and "${word}" is none of these.`,
  )
}
