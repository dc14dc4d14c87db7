/** Implements Go to Definition from ".Values.web.port" in a template to the values files. */

import type { ObjectPlace } from '../../analyzers/contract/reference.ts'
import type { Position } from '../../api/text.ts'
import { type InstalledChart, installedChartOf } from '../../workspace/charts/install.ts'
import { findWrittenSpan } from '../../workspace/charts/rendered-objects.ts'
import { resolvePath, toFolderPrefix } from '../../workspace/files/paths.ts'
import type { Project } from '../../workspace/project/project.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt, spanOfPlace } from '../../yaml/locate.ts'
import { atKey } from '../../yaml/path.ts'

interface ValuesReference {
  keys: string[]
  /** False if the reference is merely on the cursor's line. */
  isAtCursor: boolean
}

/**
 * Parses the ".Values" reference at a position, or else the first on its line. `position` is relative to the document's
 * first line. Inside a reference, only the keys up to the cursor are returned.
 */
export function valuesReferenceAt({ text, lineStarts }: YamlDocument, { line, character }: Position) {
  const references = [...text.slice(lineStarts[line], lineStarts[line + 1]).matchAll(/\.Values((?:\.\w+)+)/g)]
  const atCursor = references.find(({ index, 0: { length } }) => index <= character && character <= index + length)
  const reference = atCursor ?? references[0]
  if (!reference) return undefined
  const keys = reference[0].split('.').slice(2)
  const count = atCursor ? atCursor[0].slice(0, character - atCursor.index + 1).split('.').length - 2 : 0
  return { keys: count > 0 ? keys.slice(0, count) : keys, isAtCursor: atCursor !== undefined } satisfies ValuesReference
}

/**
 * Finds the definition of a chart value with the highest precedence. For a mapping, returns all definitions that Helm
 * merges. If no file sets the value, falls back to its nearest parent key.
 */
export function findValuesDefinitions({ snapshot, objects }: OpenTarget, uri: string, keys: string[]): ObjectPlace[] {
  const project = snapshot.project()
  const path = resolvePath(uri)
  const enclosingChartFolders = [...project.charts.folders].filter(chartFolder =>
    path.startsWith(toFolderPrefix(chartFolder)),
  )
  const [folder = ''] = enclosingChartFolders.sort((a, b) => b.length - a.length)
  const releases = [...new Set(objects().flatMap(object => installedChartOf(object) ?? []))]
  const layersByRelease = releases.map(release => layersOf(release, folder, keys)).filter(layers => layers.length > 0)
  const defaultLayers = [{ values: { file: { path: `${toFolderPrefix(folder)}values.yaml` } }, keys }]
  return (layersByRelease.length > 0 ? layersByRelease : [defaultLayers]).flatMap(layers => {
    const entries = layers.flatMap(layer => entryIn(layer, project) ?? [])
    const fewestMissingKeys = Math.min(...entries.map(({ missing }) => missing))
    const closestEntries = entries.filter(({ missing }) => missing === fewestMissingKeys && missing < keys.length)
    // Helm only merges mappings. A scalar or list wins if it comes first, and otherwise ends the merge.
    const firstNonMappingIndex = closestEntries.findIndex(({ isMapping }) => !isMapping)
    return closestEntries
      .slice(0, firstNonMappingIndex < 0 ? undefined : Math.max(firstNonMappingIndex, 1))
      .map(({ place }) => place)
  })
}

interface Layer {
  values: InstalledChart['release']['values'][number] | { file: { path: string } }
  keys: string[]
}

/**
 * Returns a release's values layers for the chart in `folder`, highest precedence first, or [] if the release does not
 * include that chart. In a parent chart, a subchart's values are nested under its name or alias, except for global
 * values.
 */
function layersOf({ chart, release }: InstalledChart, folder: string, keys: string[]): Layer[] {
  const descend = (loaded: typeof chart.loaded): Layer[] => {
    const values = { file: { path: `${toFolderPrefix(loaded.folder)}values.yaml` } }
    if (loaded.folder === folder) return [{ values, keys }]
    for (const subchart of loaded.subcharts) {
      const subchartLayers = descend(subchart)
      const key = loaded.dependencies.find(({ name }) => name === subchart.name)?.key ?? subchart.name
      const isShared = keys[0] === 'global' || subchart.isLibrary
      if (subchartLayers[0])
        return [
          { values, keys: isShared ? subchartLayers[0].keys : [key, ...subchartLayers[0].keys] },
          ...subchartLayers,
        ]
    }
    return []
  }
  const [rootLayer, ...subchartLayers] = descend(chart.loaded)
  if (!rootLayer) return []
  const rootValueSources = [...(release.defaults?.map(file => ({ file })) ?? [rootLayer.values]), ...release.values]
  return [...rootValueSources.reverse().map(values => ({ values, keys: rootLayer.keys })), ...subchartLayers]
}

/**
 * Finds the entry in a layer that matches the longest prefix of the keys. Returns undefined for a --set argument, which
 * has no source location.
 */
function entryIn({ values, keys }: Layer, { fileAt }: Project) {
  const file = 'file' in values ? fileAt(values.file.path) : undefined
  const valuesDocument = file?.stream().documents.findLast(({ document }) => document.root)
  const root = 'root' in values ? values.root : valuesDocument?.document.root
  const path = keys.slice(0, keys.findLastIndex((_, i) => nodeAt(root, keys.slice(0, i + 1))) + 1)
  if (path.length === 0) return undefined
  const { start, end } = spanOfPlace(root, atKey(path))
  const fileSpan = file &&
    valuesDocument && { file, start: start + valuesDocument.offset, end: end + valuesDocument.offset }
  const origin = 'root' in values ? values.originOf(path) : fileSpan
  const source = origin && findWrittenSpan(origin, fileAt)
  if (!source) return undefined
  const place: ObjectPlace = { object: source.object, at: { ...atKey([]), span: source.span } }
  return { place, missing: keys.length - path.length, isMapping: deref(nodeAt(root, path))?.type === 'mapping' }
}
