/** Puts the object that is being typed among the objects that completion takes its suggestions from. */

import { distinctBy } from '../../../base/distinct-by.ts'
import { runSync } from '../../../base/task.ts'
import { inTargetNamespace, isNamespaced } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type BuiltObject, findBuiltObjects } from '../../../workspace/built-objects.ts'
import type { FeatureOptions } from '../../../workspace/feature-options.ts'
import { listDocumentObjects } from '../../../workspace/files/source-file.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { asDeployed, type SupportedObject } from '../../../workspace/snapshot/supported-objects.ts'
import { readObjectName } from '../../../workspace/targets/resource.ts'

interface PlacedObject extends Pick<FeatureOptions, 'cluster'> {
  object: KubernetesObject
}

/**
 * Returns the object in each target that last built its document, if its kind refers to others by labels and ports. Names
 * are completed as they are written, because kustomize adds its prefixes to a reference itself.
 */
export function placeForCompletion({ object, analyzer }: SupportedObject, options: FeatureOptions): PlacedObject[] {
  const { snapshot } = options
  const builds = snapshot && analyzer.editing.selectsByLabels ? findLastBuilds(object, snapshot) : []
  if (builds.length === 0) return [{ object: asDeployed(object, { findKustomizeUse: snapshot?.findKustomizeUse }) }]
  return builds.map(build => ({
    object: inTargetNamespace(object, readObjectName(build.object).namespace),
    cluster: build.shared,
  }))
}

/**
 * Finds the builds of the document that the snapshot has at the object's place. They do not apply once the user has typed
 * another namespace. A chart's output is left out, because it contains the assumed release name.
 */
function findLastBuilds(object: KubernetesObject, snapshot: Snapshot): BuiltObject[] {
  const documents = object.embedding ? [] : (snapshot.files.get(object.uri)?.documents() ?? [])
  const source = documents[object.index] ?? documents.at(-1)
  const [lastObject] = source ? listDocumentObjects(source) : []
  if (!source || !lastObject || readObjectName(lastObject).namespace !== readObjectName(object).namespace) return []
  const builds = runSync(findBuiltObjects(snapshot, source, { skipsCharts: true })).filter(
    build => !build.object.rendered && isNamespaced(build.object) === isNamespaced(object),
  )
  return distinctBy(builds, build => `${build.overlay} ${readObjectName(build.object).namespace}`)
}
