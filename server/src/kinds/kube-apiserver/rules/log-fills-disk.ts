import { minorOf } from '../../../kubernetes/version.ts'
import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, POLICY_FLAG, serverExample } from '../examples.ts'
import { fileOf, type ServerReview, settingOf } from '../review.ts'
import { setFlag } from '../setup.ts'

/** Since this version, maxsize 0 means that a log file is never replaced. */
const ZERO_IS_UNLIMITED = minorOf('1.36')

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/log-fills-disk',
  severity: 'information',
  docs: {
    finds: 'An audit log whose old files are never deleted, or whose file is never replaced by a new one.',
    why: 'The log grows until the disk of the control plane is full, and then etcd stops as well. Before Kubernetes 1.36, kube-apiserver keeps all old log files unless a flag limits their age or number.',
    ignores: 'Logs that one of the two flags limits.',
    fixes: 'Keeps ten old files of 100 MB.',
    version: '1.35',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-maxbackup: "10"'] }),
  },
  messages: {
    kept: 'Old log files are never deleted. Set --audit-log-maxbackup or --audit-log-maxage.',
    unlimited: 'With --audit-log-maxsize=0 the log file is never replaced by a new one, so it grows without limit.',
  },
  check(review, { version, report }) {
    const { server } = review
    const log = fileOf(review, 'audit-log-path')
    // A flag that is not readable may limit it.
    if (!log || server.partial || review.flags.bad.length > 0) return
    const isZero = (name: string) => Number(settingOf(review, name, version)) === 0
    const size = review.flags.given.get('audit-log-maxsize')
    if (size && version >= ZERO_IS_UNLIMITED && isZero(size.name))
      report('unlimited', atEntry(size.path), {}, { fixes: setFlag(server, size, '100') })
    if (!isZero('audit-log-maxage') || !isZero('audit-log-maxbackup')) return
    const given = review.flags.given.get('audit-log-maxbackup')
    const changes = server.add({ arguments: { 'audit-log-maxbackup': '10' }, mounts: [] })
    const fixes = given ? setFlag(server, given, '10') : [{ title: 'Keep ten old log files', changes }]
    report('kept', atEntry(log.path), {}, { fixes })
  },
})
