import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, POLICY_FLAG, POLICY_MOUNT, serverExample } from '../examples.ts'
import { fileOf, isMountedItself, mountOf, type ServerContext } from '../review.ts'
import { logMount, mountFromNode } from '../setup.ts'

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/log-not-kept',
  severity: 'warning',
  docs: {
    finds: 'An audit log that kube-apiserver cannot write, cannot rotate, or loses when its pod is replaced.',
    why: 'The log is written into the container. Only a folder that is mounted from the node is still there after the next restart. A single mounted file cannot be renamed, so it grows until the disk is full. With readOnly, kube-apiserver does not start.',
    ignores: 'Standard output, which the container runtime keeps, and an emptyDir that another container reads.',
    fixes: 'Mounts the folder of the node at the same path.',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG], mounts: [POLICY_MOUNT] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: {
    lost: 'The audit log is lost when the pod is replaced: no folder of the node is mounted at {folder}.',
    pod: 'The audit log is lost when the pod is replaced: this volume is deleted with it.',
    'read-only': 'kube-apiserver does not start: it cannot write the audit log into a mount with readOnly.',
    folder: 'kube-apiserver does not start: a folder is mounted at this path. Add the name of the log file.',
    volume: 'kube-apiserver does not start: the pod has no volume with the name of this mount.',
    file: 'The audit log cannot be rotated: a mounted file cannot be renamed. Mount its folder instead.',
  },
  check(target, { report }) {
    const { server } = target
    const log = fileOf(target, 'audit-log-path')
    if (!log) return
    const mount = mountOf(log.value, target)
    const added = logMount(log.value)
    const fixes = mountFromNode(server, added, log.value)
    if (!mount) {
      if (!server.incomplete) report('lost', atEntry(log.path), { folder: added.path }, { fixes })
    } else if (mount.source === 'none') {
      if (!server.incomplete) report('volume', atEntry(mount.path), {}, { severity: 'error' })
    } else if (mount.readOnly) {
      // An unknown mount may be nearer to the log.
      if (server.incomplete && !isMountedItself(added.path, mount)) return
      const changes = [{ op: 'remove' as const, path: [...mount.path, 'readOnly'] }]
      const fixes = mount.isOwn ? [] : [{ title: 'Remove readOnly', changes }]
      report('read-only', atEntry(mount.isOwn ? log.path : mount.path), {}, { severity: 'error', fixes })
    } else if (mount.source === 'pod' && !mount.isShared) report('pod', atEntry(mount.path), {}, { fixes })
    else if (mount.source === 'folder' && isMountedItself(log.value, mount))
      report('folder', atEntry(log.path), {}, { severity: 'error' })
    else if (isMountedItself(log.value, mount)) report('file', atEntry(mount.path), {}, { fixes })
  },
})
