import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { createPolicyMount, mountFromNodeFixes, unquoteFlagFixes } from '../analysis/setup.ts'
import {
  findMountOfPath,
  findPathMistake,
  isBelowMountedFile,
  isExactMountPath,
  isFlagFileRead,
  isWithinFolder,
  pathOnNode,
  resolveFileFlag,
  type ServerContext,
} from '../model/review.ts'
import { apiServerExample, LOG_FLAG, LOG_MOUNT, POLICY_FLAG } from './examples.ts'

/** Files that kube-apiserver reads when it starts. */
const FILES = { 'audit-policy-file': 'audit policy', 'audit-webhook-config-file': 'webhook configuration' } as const

export default defineRule<ServerContext>()({
  id: 'apiserver-flags/file-not-mounted',
  severity: 'error',
  docs: {
    finds: 'An audit policy or webhook configuration that is not mounted in the kube-apiserver container.',
    why: 'The flags --audit-policy-file and --audit-webhook-config-file name paths in the kube-apiserver container, not on the node. If the file is not mounted at that path, kube-apiserver does not start.',
    exceptions: [
      'The webhook configuration is not mounted, but --audit-policy-file is not set. Without a policy, kube-apiserver does not read the webhook configuration.',
    ],
    fixes: 'The quick fix mounts the file from the node into the container, at the same path.',
    bad: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG], mounts: [LOG_MOUNT] }),
    good: apiServerExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: {
    missing: 'kube-apiserver does not start: nothing is mounted at {path}, so it does not find the {file}.',
    folder:
      'kube-apiserver does not start: a folder is mounted at {path}, but the {file} is a file. Use the type File.',
    file: 'kube-apiserver does not start: a file is mounted at {folder}, but the path of the {file} needs a folder there.',
    quotes: 'kube-apiserver does not start: the quotes are part of the path, because no shell removes them.',
    url: 'kube-apiserver does not start: --{name} has to be the path of a file, not a URL.',
    node: 'kube-apiserver does not start: the nodes of this kind cluster have no {path}. Add the {file} to extraMounts.',
    volume: 'kube-apiserver does not start: the pod has no volume with the name of this mount.',
    empty: 'kube-apiserver does not start: the {file} is in a new, empty volume.',
  },
  check(context, { report }) {
    const { server } = context
    for (const [name, file] of Object.entries(FILES)) {
      const given = context.flags.given.get(name)
      if (!given || !isFlagFileRead(context, name)) continue
      const mistake = findPathMistake(given.text)
      if (mistake) report(mistake, atEntry(given.path), { name }, { fixes: unquoteFlagFixes(server, given) })
      const flag = resolveFileFlag(context, name)
      if (!flag) continue
      const mount = findMountOfPath(flag.value, context)
      const data = { path: flag.value, file }
      const added = { ...createPolicyMount(flag.value), ...(name !== 'audit-policy-file' && { name: 'audit-webhook' }) }
      const fixes = mountFromNodeFixes(server, added)
      if (!mount) {
        if (!server.incomplete) report('missing', atEntry(flag.path), data, { fixes })
      } else if (mount.source === 'none') {
        if (!server.incomplete) report('volume', atEntry(mount.path))
      } else if (mount.source === 'folder' && isExactMountPath(flag.value, mount)) {
        report('folder', atEntry(mount.path), data, { fixes })
      } else if (isBelowMountedFile(flag.value, mount)) {
        if (!server.incomplete) report('file', atEntry(mount.path), { file, folder: mount.mountPath })
      } else if (mount.source === 'pod' && !mount.isShared) {
        report('empty', atEntry(mount.path), data, { fixes })
      } else {
        const path = pathOnNode(flag.value, mount)
        const isThere =
          path === undefined ||
          !server.nodeFiles ||
          server.nodeFiles.some(file => isWithinFolder(path, file.containerPath))
        if (isThere || server.incomplete) continue
        const fix = { title: `Add the ${file} to extraMounts`, changes: [], outer: server.addNodeFile?.(path) }
        report('node', atEntry(mount.isOwn ? flag.path : mount.path), { path, file }, { fixes: [fix] })
      }
    }
  },
})
