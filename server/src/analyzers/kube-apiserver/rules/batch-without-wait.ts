import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { BATCH_FLAGS, LOG_FLAG, POLICY_FLAG, serverExample, WAIT_FLAG } from '../examples.ts'
import { parseValue } from '../parse-value.ts'
import { BACKENDS, isSet, type ServerContext, settingOf } from '../review.ts'
import { setFlag } from '../setup.ts'

/** k8s.io/apiserver/plugin/pkg/audit/buffered/buffered.go, 1.34: only batches of more than one event have a timer. */
export default defineRule<ServerContext>()({
  id: 'apiserver-flags/batch-without-wait',
  severity: 'warning',
  docs: {
    finds: 'Batches of several audit events with a waiting time of 0, which is the default for the log.',
    why: 'kube-apiserver never waits for the next event, and starts one empty batch after the other. It uses a whole CPU core, even if the cluster is idle.',
    fixes: 'Sets the waiting time to one second.',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, ...BATCH_FLAGS] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG, ...BATCH_FLAGS, WAIT_FLAG] }),
  },
  messages: { busy: 'kube-apiserver uses a whole CPU core: its batches never wait for events. Set --{name} to 1s.' },
  check(target, { version, report }) {
    const { server, flags } = target
    if (flags.bad.length > 0 || !isSet(target, 'audit-policy-file')) return
    for (const [prefix, backend] of Object.entries(BACKENDS)) {
      const numberOf = (type: 'int' | 'duration', name: string) => {
        const parsed = parseValue(type, settingOf(target, name, version))
        return 'value' in parsed ? Number(parsed.value) : Number.NaN
      }
      const [name, size] = [`${prefix}batch-max-wait`, `${prefix}batch-max-size`]
      const isBatched = isSet(target, backend) && settingOf(target, `${prefix}mode`, version) === 'batch'
      const wait = flags.given.get(name)
      const cause = wait ?? (server.incomplete ? undefined : flags.given.get(size))
      if (!cause || !isBatched || !(numberOf('int', size) > 1 && numberOf('duration', name) <= 0)) continue
      const fixes = wait
        ? setFlag(server, wait, '1s')
        : [{ title: `Set --${name} to 1s`, changes: server.add({ arguments: { [name]: '1s' }, mounts: [] }) }]
      report('busy', atEntry(cause.path), { name }, { fixes })
    }
  },
})
