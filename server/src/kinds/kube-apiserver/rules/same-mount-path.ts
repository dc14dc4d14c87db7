import { atEntry } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { LOG_FLAG, LOG_MOUNT, POLICY_FLAG, POLICY_MOUNT, serverExample } from '../examples.ts'
import type { Mount } from '../model.ts'
import { type ServerReview, trimmed } from '../review.ts'

export default defineRule<ServerReview>()({
  id: 'apiserver-flags/same-mount-path',
  severity: 'error',
  docs: {
    finds: 'Two volumes of kube-apiserver at the same path.',
    why: 'The kubelet rejects the pod, so kube-apiserver does not start.',
    bad: serverExample({ flags: [POLICY_FLAG, LOG_FLAG], mounts: [POLICY_MOUNT, LOG_MOUNT, LOG_MOUNT] }),
    good: serverExample({ flags: [POLICY_FLAG, LOG_FLAG] }),
  },
  messages: { twice: 'kube-apiserver does not start: another volume is already mounted at {path}.' },
  check({ server }, { report }) {
    // A template may write different paths, or only one of the volumes.
    if (server.partial) return
    const seen = new Map<string, Mount>()
    for (const mount of server.mounts) {
      const path = trimmed(mount.mountPath)
      const first = seen.get(path)
      if (first && !mount.isOwn) {
        const related = first.isOwn ? [] : [{ at: atEntry(first.path), message: 'The first volume at this path' }]
        report('twice', atEntry(mount.path), { path: mount.mountPath }, { related })
      }
      seen.set(path, mount)
    }
  },
})
