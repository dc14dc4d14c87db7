import { objectMeta } from '../../../objects/object-meta-schema.ts'
import {
  boolSchema,
  enumSchema,
  integerSchema,
  listSchema,
  sinceVersion,
  structSchema,
  textSchema,
  withDefault,
  withFeatureGate,
} from '../../../objects/schema-terms.ts'
import { FS_GROUP_WORDS, LIFECYCLE_WORDS } from './words.ts'

const tokenRequest = structSchema("A token for the pod's service account, for one audience.", {
  audience: textSchema(
    'The intended recipient of the token. If it is empty or missing, the token is for the API server. Each audience can be listed only once.',
  ),
  expirationSeconds: integerSchema('How many seconds the token is valid, 600 to 4294967296. Default: 3600.'),
})

const ATTACH =
  'Whether PVC-backed volumes must be attached to the node first, by the external-attacher. Inline volumes are never attached. Default: true. Immutable. A Helm upgrade that changes it fails.'

const POD_INFO =
  "Whether NodePublishVolume gets pod info in volume_context: the pod's name, namespace, UID and service account, and whether the volume is inline. Drivers with tokens or with both volume modes usually need it. Default: false. Mutable in Kubernetes 1.30 and later."

const MODES =
  'Supported volume modes. Pods with a volume of another mode do not start. Default: [Persistent]. Immutable, including the order. A Helm upgrade that changes it fails.'

const CAPACITY =
  'Whether the scheduler considers CSIStorageCapacity objects for volumes with late binding. Default: false. Mutable.'

const FS_GROUP =
  "Whether the kubelet applies the pod's fsGroup to the files of a volume. Drivers with VOLUME_MOUNT_GROUP do this themselves. Default: ReadWriteOnceWithFSType, which skips most network file systems; use File or None for them. Mutable in Kubernetes 1.30 and later."

const TOKENS =
  'Pod tokens that the kubelet requests and passes to NodePublishVolume, under the key csi.storage.k8s.io/serviceAccount.tokens. Raw block volumes get no tokens. Mutable.'

const REPUBLISH =
  'Whether the kubelet repeats NodePublishVolume every 60 to 90 seconds while the pod runs, so that the driver gets new tokens before the old ones expire. Drivers without tokenRequests rarely need it. The call must be idempotent and cheap, and must never unmount. Default: false. Mutable.'

const SE_LINUX =
  'Whether the driver supports "-o context=…": the kubelet then mounts with the SELinux label of the pod, and no files are relabeled. Before Kubernetes 1.37, this applies only to ReadWriteOncePod volumes. In 1.37 and later, it applies to all PVC-backed volumes. Each volume must be a separate mount: directories of one NFS or SMB export cannot have different labels. Default: false. Mutable.'

const UPDATE_PERIOD =
  'How often the kubelet updates the volume limit of its node, in seconds; at least 10. If it is unset, the kubelet does this only when the driver registers. Mutable.'

const IN_SECRETS =
  'Whether the kubelet passes the tokens in the "secrets" field of NodePublishVolume. If this is false or unset, the tokens are in volume_context, which many drivers log. Needs tokenRequests. Set it to true only after the driver on every node reads the tokens from "secrets". Mutable.'

const PREVENT =
  'Whether the scheduler places pods with a volume of this driver only on nodes where the driver is registered. Default: false. Mutable.'

/** The fields of the spec, with the defaults of SetDefaults_CSIDriver (pkg/apis/storage/v1/defaults.go). */
export const specFields = {
  attachRequired: withDefault(true, boolSchema(ATTACH)),
  podInfoOnMount: withDefault(false, boolSchema(POD_INFO)),
  volumeLifecycleModes: withDefault(['Persistent'], listSchema(MODES, enumSchema('A volume mode.', LIFECYCLE_WORDS))),
  fsGroupPolicy: withDefault('ReadWriteOnceWithFSType', enumSchema(FS_GROUP, FS_GROUP_WORDS)),
  storageCapacity: sinceVersion('1.19', withDefault(false, boolSchema(CAPACITY))),
  tokenRequests: sinceVersion('1.20', listSchema(TOKENS, tokenRequest)),
  requiresRepublish: sinceVersion('1.20', withDefault(false, boolSchema(REPUBLISH))),
  seLinuxMount: sinceVersion(
    '1.25',
    withFeatureGate('SELinuxMountReadWriteOncePod', withDefault(false, boolSchema(SE_LINUX))),
  ),
  serviceAccountTokenInSecrets: sinceVersion(
    '1.35',
    withFeatureGate('CSIServiceAccountTokenSecrets', boolSchema(IN_SECRETS)),
  ),
  nodeAllocatableUpdatePeriodSeconds: sinceVersion(
    '1.33',
    withFeatureGate('MutableCSINodeAllocatableCount', integerSchema(UPDATE_PERIOD)),
  ),
  preventPodSchedulingIfMissing: sinceVersion(
    '1.36',
    withFeatureGate('VolumeLimitScaling', withDefault(false, boolSchema(PREVENT))),
  ),
}

const spec = structSchema("How Kubernetes handles the driver's volumes. Every field has a default.", specFields)

/** k8s.io/api/storage/v1/types.go */
export const driverSchema = structSchema(
  'How Kubernetes uses a CSI driver. The name must be the one that the driver reports, with at most 63 characters.',
  {
    apiVersion: textSchema('storage.k8s.io/v1'),
    kind: textSchema('CSIDriver'),
    metadata: objectMeta,
    spec,
  },
)
