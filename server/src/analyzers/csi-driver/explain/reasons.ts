import type { FsGroup, FsGroupReason } from '../evaluate/fs-group.ts'
import type { SeLinuxReason } from '../evaluate/selinux.ts'

const FS_GROUP: Readonly<Record<FsGroupReason, string>> = {
  block: 'a raw block volume has no files',
  'no-group': 'the pod has no fsGroup',
  capability: 'the driver has VOLUME_MOUNT_GROUP and applies fsGroup itself, regardless of fsGroupPolicy',
  'policy-none': 'fsGroupPolicy None: the kubelet never applies fsGroup',
  'read-only': 'the volume is read-only',
  'policy-file': 'fsGroupPolicy is File, so fsType and access modes do not matter',
  'no-fs-type': 'fsGroupPolicy ReadWriteOnceWithFSType, but the volume has no fsType',
  'no-default-fs-type':
    'fsGroupPolicy ReadWriteOnceWithFSType, but the class has no fsType and the external-provisioner has no --default-fstype',
  'default-fs-type':
    "fsGroupPolicy ReadWriteOnceWithFSType: the volume has the external-provisioner's default fsType and ReadWriteOnce",
  inline: 'fsGroupPolicy ReadWriteOnceWithFSType: an inline volume with an fsType counts as ReadWriteOnce',
  once: 'fsGroupPolicy ReadWriteOnceWithFSType: the volume has an fsType and ReadWriteOnce',
  'not-once': 'fsGroupPolicy ReadWriteOnceWithFSType, but the volume is not ReadWriteOnce',
}

export function formatFsGroupReason({ why, unlessDriver, unlessFsType }: FsGroup): string {
  const reason = unlessFsType
    ? 'fsGroupPolicy ReadWriteOnceWithFSType, but the class has no fsType; if the external-provisioner sets one (--default-fstype), the kubelet applies fsGroup'
    : FS_GROUP[why]
  return unlessDriver ? `${reason}; a driver with VOLUME_MOUNT_GROUP applies it itself` : reason
}

const SE_LINUX: Readonly<Record<SeLinuxReason, string>> = {
  mounted: 'mounted with the label of the pod',
  'node-unknown': 'mounted with the label of the pod if the node has SELinux',
  block: 'a raw block volume is not mounted',
  'node-off': 'the node has no SELinux',
  inline: 'inline volumes are never mounted with a label',
  'gate-off': 'the kubelet does not mount with a label (SELinuxMountReadWriteOncePod is off)',
  driver: 'seLinuxMount is not true: the container runtime relabels each file',
  'no-label': 'the pod has no seLinuxOptions',
  recursive: 'the pod requests relabeling of each file (seLinuxChangePolicy Recursive)',
  'access-modes':
    'without SELinuxMount (on by default in 1.37 and later) only for volumes whose only access mode is ReadWriteOncePod',
}

export const formatSeLinuxReason = (why: SeLinuxReason): string => SE_LINUX[why]
