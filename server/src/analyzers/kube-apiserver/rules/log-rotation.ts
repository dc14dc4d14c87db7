import { minorOfVersion } from '../../../kubernetes/version.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { setFlagFixes } from '../analysis/setup.ts'
import { flagValueOrDefault, isServerFlagSet, resolveFileFlag, type ServerContext } from '../model/review.ts'
import { apiServerExample, LOG_FLAG, POLICY_FLAG } from './examples.ts'

/** In this version and later, maxsize 0 disables rotation. */
const ZERO_IS_UNLIMITED = minorOfVersion('1.36')

const fillsDisk = defineCheck<ServerContext>()({
  messages: {
    kept: 'Old log files are never deleted. Set --audit-log-maxbackup or --audit-log-maxage.',
    unlimited: 'With --audit-log-maxsize=0 the log file is never replaced by a new one, so it grows without limit.',
  },
  check(context, { version, report }) {
    const { server } = context
    const log = resolveFileFlag(context, 'audit-log-path')
    // An unknown or invalid flag may have been meant to set a limit.
    if (!log || server.incomplete || context.flags.bad.length > 0) return
    const isZero = (name: string) => Number(flagValueOrDefault(context, name, version)) === 0
    const size = context.flags.given.get('audit-log-maxsize')
    if (size && version >= ZERO_IS_UNLIMITED && isZero(size.name))
      report('unlimited', atEntry(size.path), {}, { fixes: setFlagFixes(server, size, '100') })
    if (!isZero('audit-log-maxage') || !isZero('audit-log-maxbackup')) return
    const given = context.flags.given.get('audit-log-maxbackup')
    const changes = server.add({ arguments: { 'audit-log-maxbackup': '10' }, mounts: [] })
    const fixes = given ? setFlagFixes(server, given, '10') : [{ title: 'Keep ten old log files', changes }]
    report('kept', atEntry(log.path), {}, { fixes })
  },
})

/** An event at level Metadata has about a kilobyte, and a small cluster answers about 20 requests per second. */
const MEGABYTES_PER_MINUTE = 1.2

const keptBriefly = defineCheck<ServerContext>()({
  messages: {
    brief:
      'Only the last {size} MB of the audit log are kept. At 20 events per second, that is about {minutes} minutes.',
  },
  check(context, { version, report }) {
    const flag = context.flags.given.get('audit-log-maxsize')
    if (!flag || !resolveFileFlag(context, 'audit-log-path') || isServerFlagSet(context, 'audit-webhook-config-file'))
      return
    const backups = Number(flagValueOrDefault(context, 'audit-log-maxbackup', version))
    const size = Number(flag.value) * (backups + 1)
    const minutes = Math.round(size / MEGABYTES_PER_MINUTE)
    if (backups > 0 && size > 0 && minutes < 60)
      report('brief', atEntry(flag.path), { size, minutes }, { fixes: setFlagFixes(context.server, flag, '100') })
  },
})

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/log-rotation',
  preset: 'security',
  severity: 'information',
  docs: {
    finds: 'Rotation settings that keep either too much or too little of the audit log.',
    why: 'Without a limit, the audit log fills the disk of the control plane node, which also stops etcd if it uses that disk. Before Kubernetes 1.36, kube-apiserver keeps all old log files unless a flag limits their age or number.\n\nWith a low limit, events are deleted before anyone reads them. --audit-log-maxbackup limits the number of old files, even if --audit-log-maxage would keep them for longer. Whichrule reports a limit that keeps less than an hour of events, assuming 20 events of 1 KB per second.',
    exceptions: ['The limit is low, but kube-apiserver also sends the events to a webhook.'],
    fixes: 'The quick fix sets --audit-log-maxbackup to 10 files, or --audit-log-maxsize to 100 MB.',
    version: '1.35',
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-maxbackup: "10"'] }),
  },
  checks: [fillsDisk, keptBriefly],
})
