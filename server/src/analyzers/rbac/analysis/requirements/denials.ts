/** Finds the containers that certainly lack a permission that they need. */

import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { type ComparedPermission, compareRequirement, type Grants, userOfWorkload } from './compare.ts'
import type { Program } from './program.ts'
import { listProgramsByContainer } from './sources.ts'

/** A container with its missing permissions, from all sources. */
export interface UnmetRequirements {
  workload: Workload
  /** The first of its programs that lacks a permission. */
  program: Program
  missing: ComparedPermission[]
}

/**
 * Lists the permissions that each container needs but lacks. A "program" is a recognized use of the API, such as a CSI
 * sidecar or leader election. All missing permissions of a container are reported at its first affected program.
 */
function listWorkloadDenials(workload: Workload, grants: Grants, version: Minor): UnmetRequirements[] {
  const listMissing = ({ requirements }: Program) =>
    requirements
      .flatMap(requirement => compareRequirement(requirement, workload, grants))
      .filter(({ status }) => status === 'missing')
  return listProgramsByContainer(workload, () => grants.cluster, version).flatMap(programs => {
    const missingByProgram = programs.map(listMissing)
    const program = programs[missingByProgram.findIndex(missing => missing.length > 0)]
    return program ? [{ workload, program, missing: missingByProgram.flat() }] : []
  })
}

export function listAccountDenials(user: string, grants: Grants, version: Minor): UnmetRequirements[] {
  const workloads = grants.cluster.memo(groupWorkloadsByUser).get(user) ?? []
  return workloads.flatMap(workload => listWorkloadDenials(workload, grants, version))
}

/**
 * Includes workloads that are shadowed by another with the same name, because an unused kustomize patch can shadow the
 * real workload.
 */
const groupWorkloadsByUser = ({ writtenWorkloads }: ManifestIndex) => Map.groupBy(writtenWorkloads, userOfWorkload)
