/** Maps evaluated objects back to the targets that they come from. */

import { memoizeByObject } from '../../base/memoize.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import type { JoinedTargets } from '../target-selection/joined-targets.ts'
import { readObjectName } from '../targets/resource.ts'

const objectsByDocument = memoizeByObject(({ sources }: JoinedTargets) =>
  Map.groupBy(sources.keys(), ({ outer }) => outer),
)

/**
 * Maps evaluated objects, which can be copies with a namespace filled in, back to the cluster's original objects. Names
 * are compared because overlays can build several objects from one document.
 */
export const findOriginObjects = (objects: readonly KubernetesObject[], cluster: JoinedTargets): KubernetesObject[] =>
  objects.flatMap(object =>
    (objectsByDocument(cluster).get(object.outer) ?? []).filter(clusterObject => {
      const evaluatedName = readObjectName(object)
      const originalName = readObjectName(clusterObject)
      return (
        isSameObject(clusterObject, object) &&
        evaluatedName.name === originalName.name &&
        ['', evaluatedName.namespace].includes(originalName.namespace)
      )
    }),
  )

/** Returns the paths of the targets or optional parts that contain these objects. */
export const findSourcePaths = (objects: readonly KubernetesObject[], cluster: JoinedTargets): string[] =>
  findOriginObjects(objects, cluster).flatMap(origin => cluster.sources.get(origin) ?? [])
