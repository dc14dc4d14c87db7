/** Finds the mistakes for which kustomize rejects a build. */

import { groupBy } from '../../base/group-by.ts'
import { type Gap, IN_ALL_NAMESPACES, IN_TARGET } from '../../cluster/gap.ts'
import { CLUSTER_WIDE_KINDS } from '../../cluster/network-policy-kinds.ts'
import { formatFolderTitle, resolvePath } from '../files/paths.ts'
import type { Kustomization } from '../project/kustomization.ts'
import type { Project } from '../project/project.ts'
import { identifyInCluster } from '../targets/conflicts.ts'
import { type Build, createGapForSource, type Resource, readObjectName } from '../targets/resource.ts'
import { applyPatch, findMissingPatchTarget, type Patch } from './patches.ts'

/**
 * Returns the first object that a patch names but the build lacks. Patches are replayed in order, because an earlier
 * patch can rename an object.
 */
function findMissingTarget(
  patches: readonly Patch[],
  resources: readonly Resource[],
  folder: string,
): string | undefined {
  if (patches.every(patch => findMissingPatchTarget(patch, resources) === undefined)) return undefined
  let patchedResources = resources
  for (const patch of patches) {
    const missingObject = findMissingPatchTarget(patch, patchedResources)
    if (missingObject !== undefined) return missingObject
    patchedResources = patchedResources.flatMap(resource => applyPatch(resource, patch, folder) ?? [])
  }
  return undefined
}

/**
 * Finds the first mistake that makes kustomize reject the build: a patch for a missing object, or a duplicate object.
 * Missing objects are not reported if the build has a gap, which may contain them.
 */
export function findBuildFailures(
  kustomization: Kustomization,
  { resources, gaps }: Build,
  patchedResources: readonly Resource[],
  mergePatches: readonly Patch[],
): Gap[] {
  const missingObject = gaps.length > 0 ? undefined : findMissingTarget(mergePatches, resources, kustomization.folder)
  // Skip objects with unknown changes, which may have been renamed.
  const comparableResources = patchedResources.filter(
    ({ optional, object }) => optional === undefined && object.changedBy === undefined,
  )
  const duplicateTitles = [...groupBy(comparableResources, identifyInBuild)].flatMap(([identity, [first, second]]) =>
    identity !== undefined && first && second ? `${first.object.kind} ${readObjectName(first.object).name}` : [],
  )
  const causes = [
    ...(missingObject === undefined ? [] : [`a patch is for ${missingObject}, which it does not have`]),
    ...duplicateTitles.map(title => `it has ${title} twice`),
  ]
  const { folder } = kustomization
  return causes
    .slice(0, 1)
    .map(mistake =>
      createGapForSource(
        `${formatFolderTitle(folder)}, which kustomize rejects (${mistake})`,
        { type: 'rejected', folder, mistake },
        { ...IN_TARGET, kinds: [] },
      ),
    )
}

/**
 * Returns the key by which kustomize detects duplicates. It treats cluster-scoped custom resources as namespaced, so
 * copies that it moved to different namespaces are distinct.
 */
function identifyInBuild({ object, namespace }: Resource): string | undefined {
  const identity = object.memo(identifyInCluster)
  return identity && CLUSTER_WIDE_KINDS.includes(object.kind ?? '') ? `${identity} ${namespace}` : identity
}

/**
 * Returns a gap if a kustomization has a syntax error. kustomize rejects such a file, and the parser's error recovery
 * is only a guess.
 */
export function findKustomizationSyntaxError({ folder, object }: Kustomization, project: Project): Gap | undefined {
  const [problem] = project.kustomizationAt(folder) && !object.document.template ? object.document.problems : []
  if (!problem) return undefined
  const place = `${formatFolderTitle(resolvePath(object.uri))}:${object.toRange(problem).start.line + 1}`
  const source = `${place}, which is invalid YAML (${problem.message})`
  return {
    ...createGapForSource(source, { type: 'failure' }, IN_ALL_NAMESPACES),
    id: `invalid ${folder} ${problem.message}`,
  }
}
