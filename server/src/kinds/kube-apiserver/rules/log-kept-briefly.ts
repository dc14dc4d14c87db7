import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, POLICY_FLAG, serverExample } from '../examples.ts'
import { fileOf, isSet, type ServerReview, settingOf } from '../review.ts'
import { setFlag } from '../setup.ts'

/** An event at level Metadata has about a kilobyte, and a small cluster answers about 20 requests per second. */
const MEGABYTES_PER_MINUTE = 1.2

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/log-kept-briefly',
  severity: 'information',
  docs: {
    finds: 'Log rotation that may keep less than an hour of events.',
    why: 'kube-apiserver keeps the current file and --audit-log-maxbackup old ones, whatever --audit-log-maxage says. The size is in megabytes.',
    ignores: 'Servers that also send the events to a webhook.',
    fixes: 'Sets the size of a file to 100 MB.',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-maxsize: "1"', 'audit-log-maxbackup: "5"'] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, 'audit-log-maxsize: "100"', 'audit-log-maxbackup: "5"'] }),
  },
  messages: {
    brief:
      'Only the last {size} MB of the audit log are kept. At 20 events per second, that is about {minutes} minutes.',
  },
  check(review, { version, report }) {
    const flag = review.flags.given.get('audit-log-maxsize')
    if (!flag || !fileOf(review, 'audit-log-path') || isSet(review, 'audit-webhook-config-file')) return
    const backups = Number(settingOf(review, 'audit-log-maxbackup', version))
    const size = Number(flag.value) * (backups + 1)
    const minutes = Math.round(size / MEGABYTES_PER_MINUTE)
    if (backups > 0 && size > 0 && minutes < 60)
      report('brief', atEntry(flag.path), { size, minutes }, { fixes: setFlag(review.server, flag, '100') })
  },
})
