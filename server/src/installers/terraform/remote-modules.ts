/** A remote module is not read. If its arguments name a local chart, the values that they can set are unknown. */

import { parseStream } from '../../yaml/parse/stream.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { listKeysOfValues, toPlainKey } from '../other-tools/keys.ts'
import type { InstalledRelease, Unknown } from '../plan.ts'
import { readAttribute } from './blocks.ts'
import { fingerprintOf, type HclMap, type HclValue, isHclList, isHclMap, listParts } from './hcl/values.ts'
import type { Run } from './references.ts'
import { SET_FIELDS } from './release-values.ts'
import { PLAIN_ARGUMENTS, toPattern } from './releases.ts'
import type { ResourceInstance } from './resources.ts'

/** Modules pass these on to helm_release, as they do with its own arguments. They set no value. */
const NAMING_ARGUMENT =
  /^(?:helm_|release_|chart_|kubernetes_|create_)*(?:name|namespace|version|chart|path|repository|description)$/

const findField = (settings: HclMap, name: RegExp): string =>
  toPattern([...settings].find(([key]) => name.test(key))?.[1])

function findChart(settings: HclMap, { lookup, rootFolder }: Run): string | undefined {
  const repository = findField(settings, /repo(?:sitory)?(?:_url)?$/)
  if (repository.includes('://')) return undefined
  return [...settings]
    .flatMap(([key, value]) => (typeof value === 'string' && value !== '' && /chart|path$/i.test(key) ? value : []))
    .flatMap(path => (repository === '' ? path : [`${repository}/${path}`, path]))
    .map(path => lookup.join(rootFolder, path))
    .find(folder => lookup.isChart(folder))
}

function listKeysOfSet(value: HclValue): string[] {
  if (isHclList(value)) return value.map(item => toPlainKey(isHclMap(item) ? toPattern(item.get('name')) : ''))
  return isHclMap(value) ? [...value.keys()].map(toPlainKey) : [PLACEHOLDER]
}

function listKeysOfTexts(value: HclValue): string[] {
  if (isHclList(value)) return value.flatMap(listKeysOfTexts)
  if (isHclMap(value)) return [...value.keys()].map(toPlainKey)
  return parseStream(toPattern(value)).documents.flatMap(({ document }) => listKeysOfValues(document.root))
}

/** The module can turn any other argument into any value. */
function listKeysOfArgument(name: string, value: HclValue): string[] {
  if (value === null || PLAIN_ARGUMENTS.has(name) || NAMING_ARGUMENT.test(name)) return []
  if (SET_FIELDS.includes(name)) return listKeysOfSet(value)
  return name === 'values' ? listKeysOfTexts(value) : [PLACEHOLDER]
}

/** `settings` has the chart, and is `args` or a map in them. The arguments that contain it set nothing by themselves. */
function listSetKeys(args: HclMap, settings: HclMap): string[] {
  const outer = [...args].filter(([, value]) => settings !== args && !listParts(value).includes(settings))
  return [...outer, ...settings].flatMap(([name, value]) => listKeysOfArgument(name, value))
}

export function readRemoteModule({ block, scope, origin, presence, run }: ResourceInstance): InstalledRelease[] {
  const args: HclMap = new Map([...block.attributes.keys()].map(name => [name, readAttribute(block, name, scope)]))
  return (presence === false ? [] : listParts(args).filter(isHclMap)).flatMap((settings): InstalledRelease[] => {
    const folder = findChart(settings, run)
    const keys = folder === undefined ? [] : listSetKeys(args, settings)
    if (folder === undefined || keys.length === 0) return []
    const readLiteral = (name: RegExp) =>
      [findField(settings, name) || findField(args, name)].find(text => text !== '' && !hasPlaceholder(text))
    const unknown: Unknown = {
      title: `module ${block.labels[0]}`,
      why: 'not-evaluated',
      text: fingerprintOf(args),
      keys: keys.some(hasPlaceholder) ? undefined : keys,
    }
    const [name, namespace] = [/^(?:release_)?name$/, /^(?:kubernetes_)?namespace$/].map(readLiteral)
    return [{ origin, chart: { type: 'local', folder }, name, namespace, values: [], unknown: [unknown] }]
  })
}
