import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { setFlagFixes } from '../analysis/setup.ts'
import { parseFlagValue } from '../model/parse-value.ts'
import { BACKENDS, flagValueOrDefault, isServerFlagSet, type ServerContext } from '../model/review.ts'
import { apiServerExample, BATCH_FLAGS, LOG_FLAG, POLICY_FLAG, WAIT_FLAG } from './examples.ts'

/** k8s.io/apiserver/plugin/pkg/audit/buffered/buffered.go, 1.34: only batches of more than one event have a timer. */
export default defineRule<ServerContext>()({
  id: 'apiserver-flags/batch-without-wait',
  severity: 'warning',
  docs: {
    finds: 'Audit batching with a wait time of zero, which keeps a CPU core busy.',
    why: "In batch mode with a wait time of zero, kube-apiserver does not wait for events, and processes empty batches in a busy loop. The loop uses a whole CPU core, even if the cluster is idle. The default of --audit-log-batch-max-wait is zero, so set that flag whenever the log's batch size is greater than 1.",
    fixes: 'The quick fix sets the wait time to one second.',
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, ...BATCH_FLAGS] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG, ...BATCH_FLAGS, WAIT_FLAG] }),
  },
  messages: { busy: 'kube-apiserver uses a whole CPU core: its batches never wait for events. Set --{name} to 1s.' },
  check(context, { version, report }) {
    const { server, flags } = context
    if (flags.bad.length > 0 || !isServerFlagSet(context, 'audit-policy-file')) return
    for (const [prefix, backend] of Object.entries(BACKENDS)) {
      const numberOf = (type: 'int' | 'duration', name: string) => {
        const parsed = parseFlagValue(type, flagValueOrDefault(context, name, version))
        return 'value' in parsed ? Number(parsed.value) : Number.NaN
      }
      const name = `${prefix}batch-max-wait`
      const size = `${prefix}batch-max-size`
      const isBatched =
        isServerFlagSet(context, backend) && flagValueOrDefault(context, `${prefix}mode`, version) === 'batch'
      const wait = flags.given.get(name)
      const cause = wait ?? (server.incomplete ? undefined : flags.given.get(size))
      if (!cause || !isBatched || !(numberOf('int', size) > 1 && numberOf('duration', name) <= 0)) continue
      const fixes = wait
        ? setFlagFixes(server, wait, '1s')
        : [{ title: `Set --${name} to 1s`, changes: server.add({ arguments: { [name]: '1s' }, mounts: [] }) }]
      report('busy', atEntry(cause.path), { name }, { fixes })
    }
  },
})
