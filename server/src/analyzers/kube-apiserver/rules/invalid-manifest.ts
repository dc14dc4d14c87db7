import type { Change } from '../../../yaml/change.ts'
import { atEntry, atKey, atValue } from '../../../yaml/path.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import type { Mount } from '../model/model.ts'
import { type ServerContext, trimTrailingSlashes } from '../model/review.ts'
import { apiServerExample, LOG_FLAG, POLICY_FLAG } from './examples.ts'

const kubeadmArguments = defineCheck<ServerContext>()({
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

const missingMountPath = defineCheck<ServerContext>()({
  messages: { missing: 'kube-apiserver does not start: this volume has no mountPath. Add its path in the container.' },
  check({ server }, { report }) {
    for (const { path, hostPath } of server.pathlessMounts ?? []) {
      const changes: Change[] = [{ op: 'insert', path, key: 'mountPath', value: hostPath ?? '' }]
      const fixes = hostPath ? [{ title: `Mount it at ${hostPath}`, changes }] : []
      report('missing', atEntry(path), {}, { fixes })
    }
  },
})

const sameMountPath = defineCheck<ServerContext>()({
  messages: { twice: 'kube-apiserver does not start: another volume is already mounted at {path}.' },
  check({ server }, { report }) {
    // A template may write different paths, or only one of the volumes.
    if (server.incomplete) return
    const seen = new Map<string, Mount>()
    for (const mount of server.mounts) {
      const path = trimTrailingSlashes(mount.mountPath)
      const first = seen.get(path)
      if (first && !mount.isOwn) {
        const related = first.isOwn ? [] : [{ at: atEntry(first.path), message: 'The first volume at this path' }]
        report('twice', atEntry(mount.path), { path: mount.mountPath }, { related })
      }
      seen.set(path, mount)
    }
  },
})

const apiVolumes = defineCheck<ServerContext>()({
  messages: {
    api: 'kube-apiserver does not start: a static pod cannot mount a ConfigMap, Secret or PersistentVolumeClaim. Use a hostPath volume.',
  },
  check({ server }, { report }) {
    for (const { needsApi, path } of server.mounts) if (needsApi) report('api', atEntry(path))
  },
})

const repeatedLists = defineCheck<ServerContext>()({
  severity: 'warning',
  messages: { repeated: 'Only the last "{key}" of this file counts. Write all arguments in one list.' },
  check({ server }, { report }) {
    for (const path of server.repeated ?? []) report('repeated', atKey(path), { key: String(path.at(-1)) })
  },
})

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/invalid-manifest',
  severity: 'error',
  docs: {
    finds: 'A kube-apiserver configuration that kubeadm or the kubelet rejects.',
    why: 'kubeadm rejects extraArgs in the wrong format. In kubeadm.k8s.io/v1beta4 and later, extraArgs is a list of entries with "name" and "value". In earlier versions, it is a mapping from flag names to values. Every value must be a string, so numbers and booleans need quotes.\n\nkube-apiserver does not start if one of its volumes has no mountPath, or if two are mounted at the same path. As a static pod, it also cannot mount a ConfigMap, Secret or PersistentVolumeClaim.\n\nIf a k3s or RKE2 configuration repeats the key kube-apiserver-arg, only the last occurrence is used. The server still starts, so this case is only a warning.',
    fixes:
      "The quick fix converts extraArgs to the format that the file's apiVersion requires, puts a value in quotes, or adds a mountPath.",
    bad: `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
apiServer:
  extraArgs:
    profiling: "false"
`,
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  checks: [kubeadmArguments, missingMountPath, sameMountPath, apiVolumes, repeatedLists],
})
