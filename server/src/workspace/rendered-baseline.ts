/**
 * Finds the earlier version of an object that a chart prints. The text of a template cannot show it, because a condition or a
 * value may decide a field.
 */

import type { CheckOptions } from '../api/problem.ts'
import { memoizeByJson, memoizeByObject, once } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { type BaselineSource, type FindOld, identifyOtherObject, identifyPolicy } from './baseline.ts'
import type { BuiltObject } from './built-objects.ts'
import { toReleaseOptions } from './charts/chart-target.ts'
import { fileOfText, type SourceFile } from './files/source-file.ts'
import { createSnapshot, type Snapshot } from './snapshot/snapshot.ts'

/** Returns the lookup among the objects that the same target printed before, with the same switches. */
export function findRenderedBaseline(
  { overlay: path = '', release }: BuiltObject,
  source: BaselineSource,
  snapshot: Snapshot,
  options: CheckOptions,
): FindOld {
  const target = { path, set: release?.toggles ?? [], ...toReleaseOptions(options) }
  const listObjects = once(() => snapshot.memo(createRenderer)(source)(target))
  const find: FindOld = (object, analyzer) => {
    const identity = identifyPolicy(object, analyzer)
    const oldObject = listObjects().findLast(
      candidate => candidate.kind === object.kind && identifyPolicy(candidate, analyzer) === identity,
    )
    return identity !== undefined && oldObject && source.wasAccepted(oldObject, analyzer) ? oldObject : undefined
  }
  const ofOtherKind = (object: KubernetesObject) =>
    listObjects().findLast(candidate => identifyOtherObject(candidate) === identifyOtherObject(object))
  return Object.assign(find, { ofOtherKind })
}

type AskedTarget = ReturnType<typeof toReleaseOptions> & { path: string; set: readonly string[] }

const createRenderer = (snapshot: Snapshot) =>
  memoizeByObject(({ texts }: BaselineSource) => {
    const changedFiles = texts
      .filter(({ uri, text }) => snapshot.files.get(uri)?.text() !== text)
      .map(text => fileOfText(text, snapshot.settings))
    const knownUris = new Set(texts.map(({ uri }) => uri))
    const findSnapshot = memoizeByJson((path: string) => toEarlierSnapshot(path, snapshot, changedFiles))
    return memoizeByJson(({ path, ...releaseOptions }: AskedTarget): KubernetesObject[] => {
      const { built, charts, includedCharts } = runSync(findSnapshot(path).targets())
      const chart = [...charts, ...includedCharts].find(candidate => candidate.path === path)
      const target = chart ? runSync(chart.deploy(releaseOptions)) : built.find(candidate => candidate.path === path)
      // The baseline does not say which files are new. If a template has moved, the object from its old file is the later one.
      const isKnown = ({ uri }: KubernetesObject) => Number(knownUris.has(uri))
      return (target?.resources ?? []).map(({ object }) => object).sort((a, b) => isKnown(a) - isKnown(b))
    })
  })

/** Has only the files of one target, so that no other target is built again. */
function toEarlierSnapshot(path: string, snapshot: Snapshot, changedFiles: readonly SourceFile[]): Snapshot {
  const { built, charts, includedCharts } = runSync(snapshot.targets())
  const paths = [...charts, ...includedCharts, ...built].find(target => target.path === path)?.files ?? new Set()
  const isRead = (file: SourceFile) => paths.has(file.path)
  const earlierFiles = changedFiles.filter(file => isRead(file) || !snapshot.files.has(file.uri))
  if (earlierFiles.length === 0) return snapshot
  return createSnapshot([...[...snapshot.files.values()].filter(isRead), ...earlierFiles], snapshot.settings)
}
