import type { Path } from '../yaml/path.ts'
import type { ClaimSpec } from './storage.ts'
import type { Workload } from './workload.ts'

/** Everything in a workload that affects how volumes are mounted. Paths start at the root of its document. */
export interface PodStorage {
  workload: Workload
  /** The path of the pod's spec. */
  path: Path
  /** "" if unset, as in most files. */
  uid: string
  /** "default" if unset. */
  serviceAccountName: string
  fsGroup: number | undefined
  /** "" if unset, which means Always. */
  fsGroupChangePolicy: string
  /** The SELinux options for a volume: those of the container that mounts it, or of the pod. */
  seLinuxOptionsFor: (volume: string) => ReadonlyMap<string, string> | undefined
  seLinuxChangePolicy: string
  volumes: PodVolume[]
  /** A template may add or change any of this. */
  incomplete: boolean
}

export type PodVolume = { name: string; path: Path; readOnly: boolean } & (
  | InlineCsi
  /** A claim in the pod's namespace. */
  | { source: 'claim'; claim: string }
  /** A claim that is created for each pod: generic ephemeral volumes, and claim templates of a StatefulSet. */
  | { source: 'template'; of: 'pod' | 'set'; spec: ClaimSpec }
  /** A configMap, a hostPath, … */
  | { source: 'other' }
)

interface InlineCsi {
  source: 'csi'
  driver: string
  /** "" if there is none. */
  fsType: string
  attributes: ReadonlyMap<string, string>
  /** "" if there is none. */
  secret: string
}
