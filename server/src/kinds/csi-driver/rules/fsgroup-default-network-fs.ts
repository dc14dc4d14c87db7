import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { isUnset, modesOf, setting } from '../advice-parts.ts'
import type { DriverReviewContext } from '../driver-review-context.ts'
import { exampleDriver } from '../example.ts'
import { networkFileSystem } from '../network-file-systems.ts'

const HEAD = `  attachRequired: false
  volumeLifecycleModes: [Persistent]
`

const WITH_MOUNT_GROUP = ['smb.csi.k8s.io', 'file.csi.azure.com', 'blob.csi.azure.com']

export default defineRule<DriverReviewContext>()({
  id: 'csi/fsgroup-default-network-fs',
  severity: 'information',
  docs: {
    finds: 'A driver for a network file system without an fsGroupPolicy.',
    why: 'With the default, ReadWriteOnceWithFSType, the kubelet applies a pod\'s fsGroup only to volumes with an fsType and ReadWriteOnce. Network file systems usually have neither, so pods that do not run as root get "permission denied". With File the kubelet always applies it, with None never.',
    ignores:
      'Drivers whose names do not suggest a network file system. Drivers with VOLUME_MOUNT_GROUP apply fsGroup themselves; those for SMB and Azure are known.',
    fixes: 'Sets fsGroupPolicy to File or None.',
    bad: exampleDriver(HEAD, 'nfs.csi.example.com'),
    good: exampleDriver(
      `${HEAD}  fsGroupPolicy: File
`,
      'nfs.csi.example.com',
    ),
  },
  messages: {
    unset:
      "The kubelet ignores the pod's fsGroup for most network volumes: they have no fsType, or several nodes write to them. Set fsGroupPolicy to File or None.",
  },
  check({ driver }, { report }) {
    const { name, path } = driver.metadata
    if (
      networkFileSystem(name) === undefined ||
      WITH_MOUNT_GROUP.includes(name) ||
      !isUnset(driver, 'fsGroupPolicy') ||
      !modesOf(driver)?.includes('Persistent')
    )
      return
    const fixes = ['File', 'None'].map(policy => ({
      title: `Set fsGroupPolicy to ${policy}`,
      changes: [setting(driver, 'fsGroupPolicy', policy)],
    }))
    report('unset', atValue([...path, 'name']), {}, { fixes })
  },
})
