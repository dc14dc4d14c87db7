/** Moves an edit of a chart's values.yaml to the values file that the user has named. */
import type { KubernetesObject } from '../../objects/object.ts'
import { textObject } from '../../objects/text-object.ts'
import { prefixOf } from '../../workspace/charts/find-charts.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Json } from '../../yaml/change.ts'
import { changesBetweenValues, isSameJson } from '../../yaml/edit/difference.ts'
import { editsFor } from '../../yaml/edit.ts'
import { yamlToJson } from '../../yaml/to-json.ts'
import { type FileEdit, inFile, offsetOf, textsAfter } from './file-edit.ts'

/** The paths, the lowest first. */
export const valuesFilesOf = (built: KubernetesObject): string[] =>
  installedChartOf(built)?.release.values.flatMap(one => ('file' in one ? one.file.path : [])) ?? []

export function inNamedValues(edits: FileEdit[], built: KubernetesObject, snapshot: Snapshot): FileEdit[] {
  const defaults = `${prefixOf(installedChartOf(built)?.chart.folder ?? '')}values.yaml`
  const own = edits.filter(({ uri }) => pathOf(uri) === defaults)
  const [named, old] = [valuesFilesOf(built).at(-1) ?? '', defaults].map(snapshot.project().fileAt)
  const [source] = named?.documents() ?? []
  if (!named || !old || !source || named === old || own.length === 0) return []
  const [before = null, from, to = null] = [named.text(), old.text(), ...textsAfter(own, snapshot).values()].map(
    text => {
      const read = yamlToJson(text)
      return 'values' in read ? (read.values[0] as Json) : null
    },
  )
  const object = textObject(source.uri, source.document)
  const changes = changesBetweenValues([], before, withDifference(before, from, to)) ?? []
  const moved = inFile(object.uri, offsetOf(object, built, snapshot), editsFor(object.document, changes))
  return moved.length > 0 ? [...edits.filter(one => !own.includes(one)), ...moved] : []
}

const isMapping = (value?: Json): value is { [key: string]: Json } =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Helm merges mappings but replaces lists, so a list that has changed is copied whole. */
function withDifference(own: Json | undefined, from: Json | undefined, to: Json): Json {
  if (!isMapping(from) || !isMapping(to)) return to
  const kept = isMapping(own) ? own : {}
  const changed = Object.entries(to).filter(([key, value]) => !isSameJson(from[key] ?? null, value))
  return {
    ...kept,
    ...Object.fromEntries(changed.map(([key, one]) => [key, withDifference(kept[key], from[key], one)])),
  }
}
