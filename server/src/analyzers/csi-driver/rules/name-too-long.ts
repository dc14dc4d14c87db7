import { atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../contract/rule.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import { exampleDriver } from './example.ts'

/** ValidateCSIDriverName of pkg/apis/core/validation: CSINode, PersistentVolume and VolumeAttachment. */
const MAX_LENGTH = 63

const HEAD = `  attachRequired: false
`

export default defineRule<DriverRuleContext>()({
  id: 'csi/name-too-long',
  severity: 'warning',
  docs: {
    finds: 'A CSIDriver whose name exceeds the limit of 63 characters for driver names.',
    why: 'kube-apiserver accepts up to 253 characters in the name of a CSIDriver object. But PersistentVolumes, VolumeAttachments and CSINodes can only refer to a driver name of at most 63 characters. A CSIDriver with a longer name can therefore be created, but is never used.',
    bad: exampleDriver(HEAD, 'object-storage-with-a-cache-on-every-node-of-the-cluster.csi.example.com'),
    good: exampleDriver(HEAD, 'object-storage.csi.example.com'),
  },
  messages: {
    long: 'This CSIDriver is never used: its name has {length} characters, and driver names can have at most {most}.',
  },
  check({ driver: { metadata } }, { report }) {
    const { name, path } = metadata
    if (name.length <= MAX_LENGTH || hasPlaceholder(name)) return
    report('long', atValue([...path, 'name']), { most: MAX_LENGTH, length: name.length })
  },
})
