import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { StructReader } from '../../../../objects/struct-reader.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { Requirement } from './requirement.ts'

/** The input of a `RequirementSource`: a container and its context. */
export interface ContainerContext {
  container: StructReader
  /** All containers of the pod, including this one. */
  containers: readonly StructReader[]
  workload: Workload
  version: Minor
  /** Looks up the other objects. A source only calls it after it has recognized its program. */
  cluster(): ManifestIndex
}

/** Software that a `RequirementSource` recognizes in a container, with the permissions that it needs. */
export interface Program {
  /** The name in messages: "csi-provisioner 5". */
  name: string
  /** The image or flag that identifies it. */
  path: Path
  requirements: Requirement[]
  /** Many containers have the same requirements, so one warning for their service account is enough. */
  isGeneric?: boolean
}

export type RequirementSource = (context: ContainerContext) => Program | undefined
