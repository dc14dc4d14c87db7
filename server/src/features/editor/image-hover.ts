/** The hover of a container's image, such as the permissions that a CSI sidecar needs. */

import { analyzers } from '../../analyzers/index.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import { resolveVersionRange } from '../../kubernetes/version.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import type { BuiltObject } from '../../workspace/built-objects.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { StreamDocument, YamlDocument } from '../../yaml/document.ts'
import { lineStart } from '../../yaml/edit/lines.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import { atKey, type Path } from '../../yaml/path.ts'
import { displayText } from '../../yaml/placeholder.ts'
import { spotAt } from '../../yaml/spot.ts'
import type { Hover } from './hover-sections.ts'

/** Describes the image at an offset as one target builds it, with kustomize's `images` and the chart's values applied. */
export function describeImage(
  build: BuiltObject,
  at: StreamDocument,
  offset: number,
  { kubernetesVersion }: FeatureOptions,
): Hover | undefined {
  const spot = spotAt(at.document.root, offset)
  if (spot?.path.at(-1) !== 'image') return undefined
  const line = lineStart(at.document.text, spot.span.start)
  const version = resolveVersionRange(kubernetesVersion).to
  const [markdown] = getClusterPart(build.object).workloads.flatMap(workload => {
    const paths = readPodTexts(workload).containers.map(({ path }) => [...path, 'image'])
    const path = paths.find(candidate => isKeyOnLine(build.object, candidate, at.document, line))
    return analyzers.flatMap(
      analyzer =>
        (path &&
          analyzer.relations?.hoverWorkload?.(workload, path, () => build.shared().deployed(analyzer), version)) ??
        [],
    )
  })
  return markdown === undefined ? undefined : { markdown: displayText(markdown), range: rangeOfSpan(at, spot.span) }
}

/**
 * Checks whether a built object's key comes from a given source line. `line` is the offset at which the line starts.
 */
function isKeyOnLine(built: KubernetesObject, path: Path, document: YamlDocument, line: number): boolean {
  const { object, at } = findWrittenPlace(built, atKey(path))
  return (
    object.outer === document && lineStart(document.text, (at.span ?? spanOfPlace(document.root, at)).start) === line
  )
}
