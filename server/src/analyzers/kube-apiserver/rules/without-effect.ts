import type { Minor } from '../../../kubernetes/version.ts'
import { atEntry } from '../../../yaml/path.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, POLICY_FLAG, serverExample } from '../examples.ts'
import { definitionOf } from '../flags.ts'
import { isSet, type ServerReview, settingOf } from '../review.ts'

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/without-effect',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'An audit flag that has no effect, because of another flag or because it is deprecated.',
    why: 'kube-apiserver accepts it and does not use it: options of batches in another mode, options of a backend that is switched off, or the rotation of standard output.',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-batch-max-size: "10"'] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-mode: batch', 'audit-log-batch-max-size: "10"'] }),
  },
  messages: {
    unused: '--{name} has no effect {reason}.',
    deprecated: '--{name} is deprecated. Use --{meant}.',
  },
  check(review, { version, report }) {
    for (const { name, path } of review.flags.given.values()) {
      const meant = definitionOf(name)?.replacedBy
      const reason = whyUnused(name, review, version)
      if (reason !== undefined) report('unused', atEntry(path), { name, reason }, { tags: ['unnecessary'] })
      else if (meant !== undefined) report('deprecated', atEntry(path), { name, meant }, { tags: ['deprecated'] })
    }
  },
})

const BACKENDS = { 'audit-log-': 'audit-log-path', 'audit-webhook-': 'audit-webhook-config-file' }
const ROTATION = ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize', 'audit-log-compress']

function whyUnused(name: string, review: ServerReview, version: Minor): string | undefined {
  const [prefix, backend] = Object.entries(BACKENDS).find(([prefix]) => name.startsWith(prefix)) ?? []
  if (prefix === undefined || backend === undefined || name === backend || review.server.partial) return undefined
  if (!isSet(review, backend)) return `without --${backend}`
  if (ROTATION.includes(name) && settingOf(review, backend, version) === '-') return 'on standard output'
  const mode = settingOf(review, `${prefix}mode`, version)
  const isForBatches = name.startsWith(`${prefix}batch-`) && !name.endsWith('initial-backoff')
  if (isForBatches && mode !== 'batch' && !hasHole(mode)) return `in mode "${mode}"`
  const isTruncated = settingOf(review, `${prefix}truncate-enabled`, version) !== 'false'
  return name.startsWith(`${prefix}truncate-max`) && !isTruncated ? `without --${prefix}truncate-enabled` : undefined
}
