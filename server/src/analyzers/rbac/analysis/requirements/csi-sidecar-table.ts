/**
 * The permissions that the sidecars of github.com/kubernetes-csi need, read from their Go code. Needs that depend on the
 * capabilities of a driver, or on classes and claims, are left out. UPSTREAM.md says how to add a release.
 */

import type { GrantedRule } from '../../../../api/request.ts'
import type { Minor } from '../../../../kubernetes/version.ts'

export interface Sidecar {
  /** The last part of the image's name. The first is upstream's. */
  images: readonly [string, ...string[]]
  /** For each major version, the range of minor versions whose source code was reviewed. Other tags are not checked. */
  releases: Readonly<Record<number, readonly [first: number, last: number]>>
  needs: readonly SidecarNeed[]
}

export interface SidecarNeed {
  /** The first version with this need. Default: the oldest. */
  since?: string
  /** The first version without it. */
  before?: string
  when?(settings: SidecarSettings): boolean
  rules: readonly GrantedRule[]
  /** Default: in all namespaces. */
  isInOwnNamespace?: boolean
  consequence: string
  /** A path in the sidecar's repository. */
  source: string
}

/** How a sidecar is started. Each function returns the default for an unset value, and undefined for an unknown value. */
export interface SidecarSettings {
  flag(name: string, byDefault: boolean): boolean | undefined
  integer(name: string, byDefault: number): number | undefined
  gate(name: string, byDefault: boolean): boolean | undefined
  /** Whether its CSIDriver requires attaching. */
  attaches(): boolean
  workloadKind: string
  kubernetes: Minor
}

const inGroup =
  (group: string) =>
  (verbs: string[], ...resources: string[]): GrantedRule => ({ apiGroups: [group], resources, verbs })

const core = inGroup('')
const storage = inGroup('storage.k8s.io')
const snapshot = inGroup('snapshot.storage.k8s.io')

/** The verbs of an informer. */
const READ = ['list', 'watch']

const PROVISIONER_MAIN = 'cmd/csi-provisioner/csi-provisioner.go'
const PROVISIONER_LIBRARY = 'vendor/sigs.k8s.io/sig-storage-lib-external-provisioner: controller/controller.go'
const PENDING = 'Claims stay Pending.'
const FINALIZER = { consequence: 'Deleted volumes stay Terminating.', source: PROVISIONER_LIBRARY }
const OWNER = {
  since: '2.1',
  isInOwnNamespace: true,
  consequence: 'It exits at startup.',
  source: 'pkg/owner/owner.go',
}

const hasCapacity = ({ flag }: SidecarSettings): boolean => flag('enable-capacity', false) === true

const hasOwnerLevel = (settings: SidecarSettings, level: number): boolean =>
  hasCapacity(settings) && (settings.integer('capacity-ownerref-level', 1) ?? -1) >= level

const PROVISIONER: Sidecar = {
  images: ['csi-provisioner', 'external-provisioner'],
  releases: { 1: [4, 6], 2: [0, 2], 3: [0, 6], 4: [0, 0], 5: [0, 3], 6: [0, 3] },
  needs: [
    {
      rules: [core(READ, 'persistentvolumes', 'persistentvolumeclaims'), storage(READ, 'storageclasses')],
      consequence: PENDING,
      source: PROVISIONER_MAIN,
    },
    { rules: [core(['create'], 'persistentvolumes')], consequence: PENDING, source: PROVISIONER_LIBRARY },
    {
      rules: [core(['delete'], 'persistentvolumes')],
      consequence: 'Volumes of deleted claims stay Released.',
      source: PROVISIONER_LIBRARY,
    },
    {
      since: '3.1',
      before: '5.0',
      when: ({ gate }) => gate('HonorPVReclaimPolicy', false) === true,
      rules: [core(['update'], 'persistentvolumes')],
      ...FINALIZER,
    },
    {
      since: '5.0',
      before: '5.3',
      when: ({ gate }) => gate('HonorPVReclaimPolicy', true) === true,
      rules: [core(['patch'], 'persistentvolumes')],
      ...FINALIZER,
    },
    { since: '5.3', rules: [core(['patch'], 'persistentvolumes')], ...FINALIZER },
    {
      since: '2.1',
      when: hasCapacity,
      rules: [storage([...READ, 'create', 'update', 'delete'], 'csistoragecapacities')],
      isInOwnNamespace: true,
      consequence: 'Storage capacity is not published.',
      source: 'pkg/capacity/capacity.go',
    },
    { when: settings => hasOwnerLevel(settings, 0), rules: [core(['get'], 'pods')], ...OWNER },
    {
      when: settings => hasOwnerLevel(settings, 2) && settings.workloadKind === 'Deployment',
      rules: [inGroup('apps')(['get'], 'replicasets')],
      ...OWNER,
    },
    {
      since: '2.1',
      when: settings => hasCapacity(settings) && settings.flag('node-deployment', false) === false,
      rules: [core(READ, 'nodes'), storage(READ, 'csinodes')],
      consequence: PENDING,
      source: PROVISIONER_MAIN,
    },
    {
      since: '3.4',
      when: ({ gate }) => gate('CrossNamespaceVolumeDataSource', false) === true,
      rules: [inGroup('gateway.networking.k8s.io')(READ, 'referencegrants')],
      consequence: PENDING,
      source: PROVISIONER_MAIN,
    },
  ],
}

const ATTACHING = {
  when: ({ attaches }: SidecarSettings) => attaches(),
  consequence: 'Pods with its volumes do not start.',
}

const ATTACHER: Sidecar = {
  images: ['csi-attacher', 'external-attacher'],
  releases: { 1: [2, 2], 2: [0, 2], 3: [0, 5], 4: [0, 12] },
  needs: [
    {
      rules: [storage(READ, 'volumeattachments'), core(READ, 'persistentvolumes')],
      ...ATTACHING,
      source: 'pkg/controller/controller.go',
    },
    {
      since: '2.0',
      before: '3.0',
      rules: [storage(['patch'], 'volumeattachments')],
      ...ATTACHING,
      source: 'pkg/controller/util.go',
    },
    {
      since: '3.0',
      rules: [storage(['patch'], 'volumeattachments/status')],
      ...ATTACHING,
      source: 'pkg/controller/util.go',
    },
  ],
}

const RESIZING = { consequence: 'No volume is resized.', source: 'pkg/controller/controller.go' }
const MODIFYING = {
  rules: [storage(READ, 'volumeattributesclasses')],
  consequence: 'It logs errors endlessly, and modifies no volume.',
  source: 'cmd/csi-resizer/main.go',
}

const RESIZER: Sidecar = {
  images: ['csi-resizer', 'external-resizer'],
  releases: { 0: [3, 5], 1: [0, 14], 2: [0, 2] },
  needs: [
    { rules: [core(READ, 'persistentvolumes', 'persistentvolumeclaims')], ...RESIZING },
    {
      rules: [core(['patch'], 'persistentvolumes', 'persistentvolumeclaims/status')],
      consequence: 'A resize never finishes.',
      source: 'pkg/util/util.go',
    },
    {
      since: '1.0',
      when: ({ flag }) => flag('handle-volume-inuse-error', true) === true,
      rules: [core(READ, 'pods')],
      ...RESIZING,
    },
    { since: '1.10', before: '2.0', when: ({ gate }) => gate('VolumeAttributesClass', false) === true, ...MODIFYING },
    // From 2.1, it depends on the driver's capability MODIFY_VOLUME.
    {
      since: '2.0',
      before: '2.1',
      when: ({ gate, kubernetes }) => gate('VolumeAttributesClass', kubernetes >= 34) === true,
      ...MODIFYING,
    },
  ],
}

const SNAPSHOT_CONTROLLER = 'pkg/sidecar-controller/snapshot_controller.go'
const NO_SNAPSHOTS = {
  consequence: 'No snapshot is taken.',
  source: 'pkg/sidecar-controller/snapshot_controller_base.go',
}
const NEVER_READY = { consequence: 'Snapshots never become ready.', source: SNAPSHOT_CONTROLLER }
const GROUP_SNAPSHOTS = {
  rules: [inGroup('groupsnapshot.storage.k8s.io')(READ, 'volumegroupsnapshotcontents', 'volumegroupsnapshotclasses')],
  ...NO_SNAPSHOTS,
}

const SNAPSHOTTER: Sidecar = {
  images: ['csi-snapshotter'],
  releases: { 2: [0, 1], 3: [0, 0], 4: [0, 2], 5: [0, 0], 6: [0, 3], 7: [0, 0], 8: [0, 6] },
  needs: [
    { rules: [snapshot(READ, 'volumesnapshotcontents', 'volumesnapshotclasses')], ...NO_SNAPSHOTS },
    { rules: [snapshot(['get'], 'volumesnapshotcontents')], ...NEVER_READY },
    { before: '8.0', rules: [snapshot(['update'], 'volumesnapshotcontents/status')], ...NEVER_READY },
    { since: '8.0', rules: [snapshot(['patch'], 'volumesnapshotcontents/status')], ...NEVER_READY },
    {
      since: '8.0',
      rules: [snapshot(['update'], 'volumesnapshotcontents/status')],
      consequence: 'Snapshots are never deleted.',
      source: SNAPSHOT_CONTROLLER,
    },
    {
      before: '6.3.3',
      rules: [snapshot(['update'], 'volumesnapshotcontents')],
      consequence: 'Deleted snapshots keep their finalizer.',
      source: SNAPSHOT_CONTROLLER,
    },
    {
      since: '5.0',
      rules: [snapshot(['patch'], 'volumesnapshotcontents')],
      consequence: NO_SNAPSHOTS.consequence,
      source: SNAPSHOT_CONTROLLER,
    },
    {
      since: '7.0',
      before: '8.2',
      when: ({ flag }) => flag('enable-volume-group-snapshots', false) === true,
      ...GROUP_SNAPSHOTS,
    },
    { since: '8.2', when: ({ gate }) => gate('CSIVolumeGroupSnapshot', false) === true, ...GROUP_SNAPSHOTS },
  ],
}

export const SIDECARS: readonly Sidecar[] = [PROVISIONER, ATTACHER, RESIZER, SNAPSHOTTER]
