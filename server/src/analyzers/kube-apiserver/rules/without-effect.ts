import type { Minor } from '../../../kubernetes/version.ts'
import { atEntry } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../contract/rule.ts'
import { findFlagDefinition } from '../model/flags.ts'
import { BACKENDS, flagValueOrDefault, isServerFlagSet, type ServerContext } from '../model/review.ts'
import { apiServerExample, BATCH_FLAGS, LOG_FLAG, POLICY_FLAG, WAIT_FLAG } from './examples.ts'

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/without-effect',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'An audit flag that is deprecated, or that has no effect because of another flag.',
    why: 'kube-apiserver silently ignores audit flags that do not apply to its configuration. It ignores batch flags unless the mode is "batch". It ignores the flags of the log or webhook backend unless that backend is enabled. It ignores rotation flags if the log goes to standard output.',
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-batch-max-size: "10"'] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, ...BATCH_FLAGS, WAIT_FLAG] }),
  },
  messages: {
    unused: '--{name} has no effect {reason}.',
    deprecated: '--{name} is deprecated. Use --{suggestion}.',
  },
  check(context, { version, report }) {
    for (const { name, path } of context.flags.given.values()) {
      const suggestion = findFlagDefinition(name)?.replacedBy
      const reason = whyUnused(name, context, version)
      if (reason !== undefined) report('unused', atEntry(path), { name, reason }, { tags: ['unnecessary'] })
      else if (suggestion !== undefined)
        report('deprecated', atEntry(path), { name, suggestion }, { tags: ['deprecated'] })
    }
  },
})

const ROTATION = ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize', 'audit-log-compress']

/**
 * Returns a phrase that says why an audit flag has no effect, such as "without --audit-log-path" for audit-log-maxage.
 * Returns undefined if it may have an effect.
 */
function whyUnused(name: string, context: ServerContext, version: Minor): string | undefined {
  const [prefix, enablingFlag] = Object.entries(BACKENDS).find(([prefix]) => name.startsWith(prefix)) ?? []
  if (prefix === undefined || enablingFlag === undefined || name === enablingFlag || context.server.incomplete)
    return undefined
  if (!isServerFlagSet(context, enablingFlag)) return `without --${enablingFlag}`
  if (ROTATION.includes(name) && flagValueOrDefault(context, enablingFlag, version) === '-') return 'on standard output'
  const mode = flagValueOrDefault(context, `${prefix}mode`, version)
  const isForBatches = name.startsWith(`${prefix}batch-`) && !name.endsWith('initial-backoff')
  if (isForBatches && mode !== 'batch' && !hasPlaceholder(mode)) return `in mode "${mode}"`
  const isTruncated = flagValueOrDefault(context, `${prefix}truncate-enabled`, version) !== 'false'
  return name.startsWith(`${prefix}truncate-max`) && !isTruncated ? `without --${prefix}truncate-enabled` : undefined
}
