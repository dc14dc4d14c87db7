import { atValue } from '../../../yaml/path.ts'
import { hasHole } from '../../../yaml/placeholder.ts'
import { defineRule } from '../../rule.ts'
import type { DriverReviewContext } from '../driver-context.ts'
import { exampleDriver } from '../example.ts'

/** ValidateCSIDriverName of pkg/apis/core/validation: CSINode, PersistentVolume and VolumeAttachment. */
const LONGEST = 63

const HEAD = `  attachRequired: false
`

export default defineRule<DriverReviewContext>()({
  id: 'csi/name-too-long',
  severity: 'warning',
  docs: {
    finds: 'A CSIDriver whose name is longer than the 63 characters that driver names can have.',
    why: 'A CSIDriver applies to a driver by its name. The API server accepts up to 253 characters for the object, but at most 63 in PersistentVolumes, VolumeAttachments and CSINodes. So the object exists, but is never used.',
    bad: exampleDriver(HEAD, 'object-storage-with-a-cache-on-every-node-of-the-cluster.csi.example.com'),
    good: exampleDriver(HEAD, 'object-storage.csi.example.com'),
  },
  messages: {
    long: 'This CSIDriver is never used: its name has {length} characters, and driver names can have at most {most}.',
  },
  check({ driver: { metadata } }, { report }) {
    const { name, path } = metadata
    if (name.length <= LONGEST || hasHole(name)) return
    report('long', atValue([...path, 'name']), { most: LONGEST, length: name.length })
  },
})
