/**
 * Finds the earlier version of an object that a chart prints. The text of a template cannot show it, because a condition or a
 * value may decide a field.
 */

import type { CheckOptions } from '../api/problem.ts'
import { isArchive } from '../base/file-names.ts'
import { memoize, memoizeByJson, memoizeByObject } from '../base/memoize.ts'
import { runSync } from '../base/task.ts'
import { listUnknownValues } from '../cluster/gap.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { createReader } from '../objects/struct-reader.ts'
import { nodeAt } from '../yaml/locate.ts'
import { type BaselineSource, type FindOld, identifyPolicy } from './baseline.ts'
import type { BuiltObject } from './built-objects.ts'
import { toReleaseOptions } from './charts/chart-target.ts'
import { resolvePath } from './files/paths.ts'
import { fileOfText } from './files/source-file.ts'
import { createSnapshot, type Snapshot } from './snapshot/snapshot.ts'

/**
 * Returns the lookup among the objects that the same target printed before, with the same switches. An object that it did not print
 * can have moved there from a plain manifest.
 */
export function findRenderedBaseline(
  { overlay: path = '', release }: BuiltObject,
  findWritten: FindOld,
  snapshot: Snapshot,
  options: CheckOptions,
): FindOld | undefined {
  const { source } = findWritten
  if (!source) return undefined
  const target = { path, set: release?.toggles ?? [], ...toReleaseOptions(options) }
  const findNamesakes = (object: KubernetesObject) =>
    snapshot.memo(createRenderer)(source)(target).get(identifyPrinted(object)) ?? []
  const find: FindOld = (object, analyzer) => {
    if (identifyPolicy(object, analyzer) === undefined) return undefined
    const printed = findNamesakes(object).at(-1)
    if (printed) return source.wasAccepted(printed, analyzer) ? printed : undefined
    const written = findWritten(object, analyzer)
    return written && !written.document.template && !isStillThere(written, snapshot) ? written : undefined
  }
  return Object.assign(find, { ofOtherKind: (object: KubernetesObject) => findNamesakes(object).at(-1) })
}

/** A manifest that stays next to the chart is another way to install the object. */
const isStillThere = ({ uri, document }: KubernetesObject, { files }: Snapshot): boolean =>
  files.get(uri)?.text().includes(document.text) === true

type AskedTarget = ReturnType<typeof toReleaseOptions> & { path: string; set: readonly string[] }

const createRenderer = (snapshot: Snapshot) =>
  memoizeByObject((source: BaselineSource) => {
    const findSnapshot = memoize((path: string) => toEarlierSnapshot(path, snapshot, source))
    return memoizeByJson(({ path, ...releaseOptions }: AskedTarget) => {
      const { built, charts, includedCharts } = runSync(findSnapshot(path).targets())
      const chart = [...charts, ...includedCharts].find(candidate => candidate.path === path)
      const target = chart ? runSync(chart.deploy(releaseOptions)) : built.find(candidate => candidate.path === path)
      // Without one of its values files, the chart prints other objects than it did.
      const resources = !target || listUnknownValues(target.gaps).length > 0 ? [] : target.resources
      return Map.groupBy(
        resources.map(({ object }) => object),
        identifyPrinted,
      )
    })
  })

/** Has only the files of one target and those that are gone, so that no other target is built again. */
function toEarlierSnapshot(path: string, snapshot: Snapshot, source: BaselineSource): Snapshot {
  const { built, charts, includedCharts } = runSync(snapshot.targets())
  const paths = [...charts, ...includedCharts, ...built].find(target => target.path === path)?.files ?? new Set()
  const files = [...snapshot.files.values()].filter(file => paths.has(file.path))
  const { textsByPath, removedTexts } = snapshot.memo(createTextIndex)(source)
  const earlierFiles = files.flatMap(file => {
    const text = textsByPath.get(file.path)
    // A baseline has no archives.
    if (text === undefined) return source.isUnchanged(file.uri) || isArchive(file.path) ? file : []
    return text === file.text() ? file : fileOfText({ uri: file.uri, text }, snapshot.settings)
  })
  const isSame = removedTexts.length === 0 && files.every((file, i) => file === earlierFiles[i])
  const removedFiles = removedTexts.map(text => fileOfText(text, snapshot.settings))
  return isSame ? snapshot : createSnapshot([...earlierFiles, ...removedFiles], snapshot.settings)
}

const createTextIndex = ({ project }: Snapshot) =>
  memoizeByObject(({ texts }: BaselineSource) => ({
    textsByPath: new Map(texts.map(({ uri, text }) => [resolvePath(uri), text])),
    removedTexts: texts.filter(({ uri }) => !project().fileAt(resolvePath(uri))),
  }))

/** Uses the namespace that the template prints, because `check` removes the assumed one. */
function identifyPrinted({ kind, document, path }: KubernetesObject): string {
  const metadata = createReader(nodeAt(document.root, [...path, 'metadata']), [])
  return JSON.stringify([kind, metadata.text('namespace'), metadata.text('name')])
}
