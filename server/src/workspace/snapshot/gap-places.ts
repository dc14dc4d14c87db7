/** Finds the line at which the files name a source that was not read. */

import { withoutDownloadCache } from '../../api/answer-notes.ts'
import { formatDoubtedSource } from '../../api/doubt.ts'
import type { Gap } from '../../cluster/gap.ts'
import { doubtOfGap } from '../../cluster/gap.ts'
import type { Origin } from '../../helm/model/types.ts'
import type { KubernetesObject, WrittenSpan } from '../../objects/object.ts'
import { findWrittenPlace } from '../../objects/object.ts'
import { lineAt, lineStartsOf } from '../../yaml/lines.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import type { Path, Place } from '../../yaml/path.ts'
import { atEntry } from '../../yaml/path.ts'
import { resolvePath } from '../files/paths.ts'
import type { Snapshot } from './snapshot.ts'

export interface FileLine {
  path: string
  /** 0-based. */
  line: number
}

export const lineOfOrigin = ({ file, start }: Origin): FileLine => ({
  path: file.path,
  line: lineAt(lineStartsOf(file.text()), start),
})

/** Returns the text that a build fails for. */
function findFaultyText({ cause }: Gap): WrittenSpan | undefined {
  if (cause.type === 'failure') return cause.mistake?.source
  if (cause.type === 'missing') return cause.listedAt
  return cause.type === 'rejected' ? cause.source : undefined
}

export function locateGap(gap: Gap, snapshot: Snapshot): FileLine | undefined {
  if (gap.origin) return lineOfOrigin(gap.origin)
  const text = findFaultyText(gap)
  if (text) return locateWrittenSpan(text, snapshot)
  return gap.object && locateObject(gap.object, gap.at ?? [], snapshot)
}

/** Finds where a field of a built object is written. `path` starts at the object's root. */
export const locateObject = (built: KubernetesObject, path: Path, snapshot: Snapshot): FileLine | undefined =>
  locatePlace(built, atEntry([...built.path, ...path]), snapshot)

export function locatePlace(built: KubernetesObject, place: Place, snapshot: Snapshot): FileLine | undefined {
  const { object, at } = findWrittenPlace(built, place)
  return locateWrittenSpan({ object, span: at.span ?? spanOfPlace(object.document.root, at) }, snapshot)
}

/** In the editor, the ranges of a cached object count from the start of its document. */
function locateWrittenSpan({ object, span }: WrittenSpan, snapshot: Snapshot): FileLine | undefined {
  const file = snapshot.project().fileAt(resolvePath(object.uri))
  const document = file?.stream().documents.find(each => each.document === object.outer)
  if (!file || !document) return undefined
  // The spans of an object in a string count from that string.
  const start = document.offset + (object.embedding ? 0 : span.start)
  return lineOfOrigin({ file, start, end: start })
}

export const formatLine = ({ path, line }: FileLine, { nameOf }: Snapshot): string =>
  `${withoutDownloadCache(nameOf(path))}:${line + 1}`

export function formatGapPlace(gap: Gap, snapshot: Snapshot): string | undefined {
  const place = locateGap(gap, snapshot)
  return place && formatLine(place, snapshot)
}

/** "the chart of HelmRelease shop/db at apps/db.yaml:7 (not downloaded)" */
export const describeGapAt = (gap: Gap, snapshot: Snapshot): string =>
  formatDoubtedSource(gap.title, doubtOfGap(gap), formatGapPlace(gap, snapshot))
