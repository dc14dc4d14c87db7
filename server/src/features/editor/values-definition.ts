/** Leads from ".Values.web.port" in a template to the values files. */
import type { ObjectPlace } from '../../analyzers/reference.ts'
import type { Position } from '../../api/text.ts'
import { runSync } from '../../base/task.ts'
import { textObject } from '../../objects/text-object.ts'
import { type InstallableChart, isFileOf } from '../../workspace/charts/chart-deployment.ts'
import { prefixOf } from '../../workspace/charts/find-charts.ts'
import { pathOf } from '../../workspace/kustomize/kustomization.ts'
import type { OpenDeployment } from '../../workspace/scenarios/open-deployment.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { deref, type Field, fieldOf } from '../../yaml/fields.ts'
import type { Node } from '../../yaml/tree.ts'

export interface ValuesReference {
  keys: string[]
  /** Otherwise it is only on the line of the cursor. */
  isAtCursor: boolean
}

/** `position` counts from the first line of the document. In a reference, only the keys up to the cursor count. */
export function valuesReferenceAt({ text, lineStarts }: YamlDocument, { line, character }: Position) {
  const all = [...text.slice(lineStarts[line], lineStarts[line + 1]).matchAll(/\.Values((?:\.\w+)+)/g)]
  const own = all.find(({ index, 0: { length } }) => index <= character && character <= index + length)
  const found = own ?? all[0]
  if (!found) return undefined
  const keys = found[0].split('.').slice(2)
  const count = own ? own[0].slice(0, character - own.index + 1).split('.').length - 2 : 0
  return { keys: count > 0 ? keys.slice(0, count) : keys, isAtCursor: own !== undefined } satisfies ValuesReference
}

/** The place that sets a value. Mappings are merged, so each of them counts. If no file has the value, the keys above it. */
export function valuesDefinitions({ snapshot, chosen }: OpenDeployment, uri: string, keys: string[]): ObjectPlace[] {
  const { fileAt, charts } = snapshot.project()
  const path = pathOf(uri)
  const own = runSync(snapshot.deployments())
    .charts()
    .filter(one => isFileOf(one, path) && chosen.some(({ path }) => path === one.path))
  const folder = [...charts.folders].filter(one => path.startsWith(prefixOf(one))).sort((a, b) => b.length - a.length)
  const layers = own[0]
    ? layersOf(own[0], folder[0], keys)
    : [{ path: `${prefixOf(folder[0] ?? '')}values.yaml`, keys }]
  const found = layers.flatMap(({ path, keys }) => entryIn(fileAt(path), keys) ?? [])
  const fewest = Math.min(...found.map(({ missing }) => missing))
  const best = found.filter(({ missing }) => missing === fewest && missing < keys.length)
  const replacing = best.findIndex(({ isMapping }) => !isMapping)
  return best.slice(0, replacing < 0 ? undefined : Math.max(replacing, 1)).map(({ place }) => place)
}

interface Layer {
  path: string
  keys: string[]
}

/** The highest first. A chart has the values of a subchart below its name or alias, except for the global ones. */
function layersOf({ chart, definition }: InstallableChart, folder: string | undefined, keys: string[]): Layer[] {
  const descend = (loaded: typeof chart.loaded): Layer[] => {
    const path = `${prefixOf(loaded.folder)}values.yaml`
    if (loaded.folder === folder) return [{ path, keys }]
    for (const subchart of loaded.subcharts) {
      const inner = descend(subchart)
      const key = loaded.dependencies.find(({ name }) => name === subchart.name)?.key ?? subchart.name
      const isShared = keys[0] === 'global' || subchart.isLibrary
      if (inner[0]) return [{ path, keys: isShared ? inner[0].keys : [key, ...inner[0].keys] }, ...inner]
    }
    return []
  }
  const defaults = descend(chart.loaded)
  const files = (definition.values ?? []).map(uri => ({ path: pathOf(uri), keys: defaults[0]?.keys ?? keys }))
  return [...files.reverse(), ...defaults]
}

function entryIn(file: SourceFile | undefined, keys: readonly string[]) {
  const source = file?.documents().findLast(({ document }) => document.document.root)
  let [node, field, missing]: [Node | undefined, Field | undefined, number] = [
    source?.document.document.root,
    undefined,
    keys.length,
  ]
  for (const key of keys) {
    const mapping = deref(node)
    const inner = mapping?.type === 'mapping' ? fieldOf(mapping, key) : undefined
    if (!inner) break
    ;[node, field, missing] = [inner.value, inner, missing - 1]
  }
  if (!source || !field) return undefined
  const at = { path: [], part: 'key', span: field.entry.key } as const
  return {
    place: { object: textObject(source.uri, source.document), at },
    missing,
    isMapping: deref(node)?.type === 'mapping',
  }
}
