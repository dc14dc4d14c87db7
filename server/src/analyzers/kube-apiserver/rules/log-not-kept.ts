import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { createLogMount, mountFromNodeFixes, replaceLogFileMountFixes, unquoteFlagFixes } from '../analysis/setup.ts'
import {
  findMountOfPath,
  findPathMistake,
  isBelowMountedFile,
  isExactMountPath,
  isWithinFolder,
  resolveFileFlag,
  type ServerContext,
} from '../model/review.ts'
import { apiServerExample, LOG_FLAG, POLICY_FLAG, POLICY_MOUNT } from './examples.ts'

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/log-not-kept',
  severity: 'warning',
  docs: {
    finds: 'An audit log path where kube-apiserver cannot reliably store the log.',
    why: "kube-apiserver writes the audit log inside its container. The log is lost when the pod is replaced, unless the log's folder is mounted from the node.\n\nIf only the log file is mounted, kube-apiserver cannot rename the file to rotate it, so the file grows until the disk is full. If the mount has readOnly: true, kube-apiserver does not start.",
    exceptions: [
      'The log goes to standard output (--audit-log-path=-), which the container runtime stores.',
      'The log is in an emptyDir volume that another container, such as a log shipper, also mounts.',
    ],
    fixes:
      "The quick fix mounts the log's folder from the node, at the same path. If both the folder and the log file are already mounted, the quick fix removes the file's mount.",
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG], mounts: [POLICY_MOUNT] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: {
    lost: 'The audit log is lost when the pod is replaced: no folder of the node is mounted at {folder}.',
    pod: 'The audit log is lost when the pod is replaced: this volume is deleted with it.',
    'read-only': 'kube-apiserver does not start: it cannot write the audit log into a mount with readOnly.',
    folder: 'kube-apiserver does not start: a folder is mounted at this path. Add the name of the log file.',
    slash: 'kube-apiserver does not start: this path is a folder. Add the name of the log file.',
    below: 'kube-apiserver does not start: {path} is a file, but the path of the audit log needs a folder there.',
    quotes: 'The audit log is not written to this path: the quotes are part of it, because no shell removes them.',
    volume: 'kube-apiserver does not start: the pod has no volume with the name of this mount.',
    file: 'The audit log cannot be rotated: a mounted file cannot be renamed. Mount only its folder.',
  },
  check(context, { report }) {
    const { server } = context
    const given = context.flags.given.get('audit-log-path')
    if (given && findPathMistake(given.text) === 'quotes')
      report('quotes', atEntry(given.path), {}, { fixes: unquoteFlagFixes(server, given) })
    const log = resolveFileFlag(context, 'audit-log-path')
    if (!log) return
    const mount = findMountOfPath(log.value, context)
    if (log.value.endsWith('/')) return report('slash', atEntry(log.path), {}, { severity: 'error' })
    const isInMountedFile = mount && !server.incomplete && isBelowMountedFile(log.value, mount)
    const file = isInMountedFile ? mount.mountPath : resolveFileFlag(context, 'audit-policy-file')?.value
    if (file !== undefined && file !== log.value && isWithinFolder(log.value, file))
      return report('below', atEntry(log.path), { path: file }, { severity: 'error' })
    const added = createLogMount(log.value)
    const fixes = mountFromNodeFixes(server, added, log.value)
    if (!mount) {
      if (!server.incomplete) report('lost', atEntry(log.path), { folder: added.path }, { fixes })
    } else if (mount.source === 'none') {
      if (!server.incomplete) report('volume', atEntry(mount.path), {}, { severity: 'error' })
    } else if (mount.readOnly) {
      // An unknown mount with a longer path may take precedence.
      if (server.incomplete && !isExactMountPath(added.path, mount)) return
      const changes = [{ op: 'remove' as const, path: [...mount.path, 'readOnly'] }]
      const fixes = mount.isOwn ? [] : [{ title: 'Remove readOnly', changes }]
      report('read-only', atEntry(mount.isOwn ? log.path : mount.path), {}, { severity: 'error', fixes })
    } else if (mount.source === 'pod' && !mount.isShared) report('pod', atEntry(mount.path), {}, { fixes })
    else if (mount.source === 'folder' && isExactMountPath(log.value, mount))
      report('folder', atEntry(log.path), {}, { severity: 'error' })
    else if (isExactMountPath(log.value, mount))
      report('file', atEntry(mount.path), {}, { fixes: replaceLogFileMountFixes(server, mount, added) })
  },
})
