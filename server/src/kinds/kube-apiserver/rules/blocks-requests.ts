import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { POLICY_FLAG, serverExample, WEBHOOK_FLAG } from '../examples.ts'
import { isSet, type ServerReview } from '../review.ts'
import { setFlag } from '../setup.ts'

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/blocks-requests',
  severity: 'information',
  docs: {
    finds: 'An audit mode with which requests wait for a webhook, or fail if they cannot be logged.',
    why: 'In mode "blocking", a slow webhook slows down the whole cluster. In mode "blocking-strict", a request also fails if its event of stage RequestReceived cannot be written. Some regulations require this.',
    ignores: 'Mode "blocking" for the log file, which is its default.',
    fixes: 'Sets the default mode, with which events can be lost.',
    bad: serverExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG, 'audit-webhook-mode: blocking'] }),
    good: serverExample({ flags: [POLICY_FLAG, WEBHOOK_FLAG] }),
  },
  messages: {
    waits: 'Each logged request waits for the webhook. While the webhook is slow or down, the whole cluster is slow.',
    fails: 'Logged requests fail with status 500 while {failure}, unless the policy omits the stage RequestReceived.',
  },
  check(review, { report }) {
    for (const { backend, name, usual, failure } of BACKENDS) {
      const mode = review.flags.given.get(name)
      if (!mode || mode.text === usual || !isSet(review, backend)) continue
      const fixes = setFlag(review.server, mode, usual)
      if (mode.text === 'blocking') report('waits', atEntry(mode.path), {}, { fixes })
      if (mode.text === 'blocking-strict') report('fails', atEntry(mode.path), { failure }, { fixes })
    }
  },
})

const BACKENDS = [
  { backend: 'audit-log-path', name: 'audit-log-mode', usual: 'blocking', failure: 'the log cannot be written' },
  { backend: 'audit-webhook-config-file', name: 'audit-webhook-mode', usual: 'batch', failure: 'the webhook is down' },
]
