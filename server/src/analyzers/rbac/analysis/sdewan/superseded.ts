import type { ApiServerVerdict } from '../../../../api/problem.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { Finding } from '../../../contract/finding.ts'
import { resolveBucketNames } from '../../model/sdewan/names.ts'
import type { SupersededErrors } from '../rbac-context.ts'
import { findMisplacedAnnotations } from './misplaced-annotations.ts'

export const serializePathKey = (path: Path): string => JSON.stringify(path)

/**
 * Removes the generic kube-apiserver errors about the permission annotation, which the sdewan rules report with better
 * messages. `verdicts` has the removed errors, keyed by path.
 */
export function removeSupersededFindings(
  findings: readonly Finding[],
  object: KubernetesObject,
  { bucketPermission }: CheckContext,
): { findings: Finding[]; verdicts: SupersededErrors } {
  const verdicts = new Map<string, ApiServerVerdict>()
  // No rule reports anything about a document that cannot be parsed.
  if (object.document.problems.length > 0) return { findings: [...findings], verdicts }
  const names = resolveBucketNames(bucketPermission)
  const annotationPath = [...object.path, 'metadata', 'annotations', names.annotation]
  const places = new Set(
    [annotationPath, ...findMisplacedAnnotations(object, names).map(({ path }) => path)].map(serializePathKey),
  )
  const kept = findings.filter(({ at, apiServer }) => {
    const key = serializePathKey(at.path)
    if (!apiServer || !places.has(key) || verdicts.has(key)) return true
    verdicts.set(key, apiServer)
    return false
  })
  return { findings: kept, verdicts }
}
