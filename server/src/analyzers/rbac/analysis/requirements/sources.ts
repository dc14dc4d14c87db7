import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { readPodSpec } from '../../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { findCsiSidecar } from './csi-sidecars.ts'
import { findLeaderElection } from './leader-election.ts'
import type { Program, RequirementSource } from './program.ts'

/**
 * In order of precedence: the first source with a missing permission determines the warning's program name and
 * location.
 */
const SOURCES: readonly RequirementSource[] = [findCsiSidecar, findLeaderElection]

/**
 * Lists each container's recognized uses of the API, such as a CSI sidecar or leader election. Omits containers with
 * none.
 */
export function listProgramsByContainer(workload: Workload, cluster: () => ManifestIndex, version: Minor): Program[][] {
  const spec = readPodSpec(workload)
  const containers = [...spec.structs('containers'), ...spec.structs('initContainers')]
  return containers
    .map(container => SOURCES.flatMap(source => source({ container, containers, workload, version, cluster }) ?? []))
    .filter(programs => programs.length > 0)
}
