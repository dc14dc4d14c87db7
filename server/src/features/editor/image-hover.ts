/** The hover of a container's image, such as the permissions that a CSI sidecar needs. */

import { analyzers } from '../../analyzers/index.ts'
import type { Position } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import { resolveVersionRange } from '../../kubernetes/version.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { type BuiltObject, findBuiltObjects } from '../../workspace/built-objects.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import { getClusterPart } from '../../workspace/snapshot/cluster.ts'
import type { YamlDocument, YamlStream } from '../../yaml/document.ts'
import { lineStart } from '../../yaml/edit/lines.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import { atKey, type Path } from '../../yaml/path.ts'
import { displayText } from '../../yaml/placeholder.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { spotAt } from '../../yaml/spot.ts'
import type { Hover } from './hover.ts'

/**
 * Describes the image at a position as the first target builds it, with kustomize's `images` and the chart's values
 * applied.
 */
export function* imageHoverAt(
  uri: string,
  stream: YamlStream,
  position: Position,
  { snapshot, deployed, ...options }: FeatureOptions,
): Task<Hover | undefined> {
  const at = documentAt(stream, position)
  const spot = at && spotAt(at.document.root, offsetAt(at, position))
  const source = at && snapshot?.sourceDocument(uri, at.document)
  if (!snapshot || !at || !source || spot?.path.at(-1) !== 'image') return undefined

  const line = lineStart(at.document.text, spot.span.start)
  const isHovered = (object: KubernetesObject, path: Path) => isKeyOnLine(object, path, at.document, line)
  for (const build of yield* findBuiltObjects(snapshot, source, options)) {
    const markdown = describeImage(build, isHovered, options)
    if (markdown !== undefined) return { markdown: displayText(markdown), range: rangeOfSpan(at, spot.span) }
  }
  return undefined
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

function describeImage(
  build: BuiltObject,
  isHovered: (object: KubernetesObject, path: Path) => boolean,
  { kubernetesVersion }: FeatureOptions,
): string | undefined {
  const version = resolveVersionRange(kubernetesVersion).to
  const texts = getClusterPart(build.object).workloads.flatMap(workload => {
    const paths = readPodTexts(workload).containers.map(({ path }) => [...path, 'image'])
    const path = paths.find(candidate => isHovered(build.object, candidate))
    return analyzers.flatMap(
      analyzer =>
        (path &&
          analyzer.relations?.hoverWorkload?.(workload, path, () => build.shared().deployed(analyzer), version)) ??
        [],
    )
  })
  return texts[0]
}
