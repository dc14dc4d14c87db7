import type { Change } from '../../../yaml/change.ts'
import { atKey, atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, POLICY_FLAG, serverExample } from '../examples.ts'
import type { ServerReview } from '../review.ts'

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/kubeadm-arguments',
  severity: 'error',
  docs: {
    finds: 'Arguments of kube-apiserver in a form that kubeadm rejects.',
    why: 'Since kubeadm.k8s.io/v1beta4, extraArgs is a list of names and values. Before, it was a mapping. All values are strings, also numbers.',
    fixes: 'Converts the arguments to the right form.',
    bad: `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
    profiling: "false"
`,
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: {
    list: 'kubeadm rejects this: since v1beta4, extraArgs is a list of entries with "name" and "value".',
    mapping: 'kubeadm rejects this: before v1beta4, extraArgs is a mapping of names and values.',
    entry: 'kubeadm rejects this: each argument needs the keys "name" and "value".',
    string: 'kubeadm rejects this: the values of arguments are strings. Put it in quotes.',
  },
  check({ server }, { report }) {
    const pairs = server.arguments.map(({ text }) => {
      const at = text.indexOf('=')
      return { name: text.slice(2, at), value: text.slice(at + 1) }
    })
    const values = new Map(server.arguments.map(({ path }, i) => [path.at(-1), pairs[i]?.value]))
    for (const { path, wanted } of server.misread) {
      if (wanted === 'string') {
        const value = values.get(typeof path.at(-2) === 'number' ? path.at(-2) : path.at(-1)) ?? ''
        const fixes = [
          { title: `Change to "${value}"`, preferred: true, changes: [{ op: 'set' as const, path, value }] },
        ]
        report(wanted, atValue(path), {}, { fixes })
        continue
      }
      // A conversion would lose the arguments that cannot be read.
      if (wanted === 'entry' || pairs.some(({ name }) => name === '')) {
        report(wanted, atKey(path))
        continue
      }
      const value = wanted === 'list' ? pairs : Object.fromEntries(pairs.map(({ name, value }) => [name, value]))
      const changes: Change[] = [{ op: 'set', path, value }]
      report(wanted, atKey(path), {}, { fixes: [{ title: `Change to a ${wanted}`, changes }] })
    }
  },
})
