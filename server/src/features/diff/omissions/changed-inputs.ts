/** Finds how the inputs of an unread source differ, such as a remote chart's version and values. */

import type { UncomparedChange } from '../../../api/diff.ts'
import { accessKeysFirst, hintsAtAccess, isSizeOrPlace } from '../../../base/access-keys.ts'
import type { GapInput } from '../../../cluster/gap.ts'
import type { Version, Versions } from '../../../objects/changes.ts'
import { mapVersions, VERSIONS } from '../../../objects/changes.ts'
import { lineOfOrigin } from '../../../workspace/snapshot/gap-places.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import {
  findChangedInputKeys,
  groupInputsByKey,
  hasOnlyEmptyMaps,
  VERSION,
} from '../../../workspace/targets/gap-inputs.ts'
import { elidePlaceholders } from '../../../yaml/placeholder.ts'
import type { LineHint } from './changed-line.ts'

/** One key or other input that differs. */
export interface ChangedInput {
  change: Omit<UncomparedChange, 'action' | 'subject'>
  /** The key as the author writes it. */
  key: string | undefined
  hints: LineHint[]
  isRemoval: boolean
}

/** The version comes first, and then the keys about access. For a chart, sizes and placement are no change. */
export function listChangedInputs(
  inputs: Versions<readonly GapInput[]>,
  isChart: boolean,
  snapshots: Versions<Snapshot>,
): ChangedInput[] {
  const allKeys = findChangedInputKeys(inputs.before, inputs.after)
  if (allKeys.length === 0) return []
  const keys = dropEvidentKeys(allKeys, isChart, [...inputs.before, ...inputs.after])
  const byKey = mapVersions(version => groupInputsByKey(inputs[version]))
  // A key that is new or gone also brings or takes the source of its placeholder.
  const isNamedByKeys = (key: string) =>
    VERSIONS.flatMap(version => byKey[version].get(key) ?? []).every(
      input => input.keys?.length && input.keys.every(each => keys.includes(each)),
    )
  const changes = accessKeysFirst(keys.filter(key => !isNamedByKeys(key))).map((key): ChangedInput => {
    const { before = [], after = [] } = mapVersions(version => byKey[version].get(key))
    const isRemoval = after.length < before.length
    const [input] = [...after, ...before]
    const hints = [
      ...after.toReversed().flatMap(each => toHint(each, 'after', snapshots)),
      ...before.flatMap(each => toHint(each, 'before', snapshots)),
    ]
    if (input && isVersion(input))
      return {
        change: { version: mapVersions(version => formatVersions(inputs[version])) },
        key: undefined,
        hints,
        isRemoval,
      }
    if (input?.title !== undefined)
      return { change: input.title ? { inputs: [input.title] } : {}, key: undefined, hints, isRemoval }
    const phrase = input?.shownName ?? (['', 'values'].includes(key) ? 'the values' : undefined)
    if (phrase) return { change: { inputs: [phrase] }, key: undefined, hints, isRemoval }
    const shown = [key]
    return { change: isRemoval ? { removedKeys: shown } : { setKeys: shown }, key, hints, isRemoval }
  })
  return changes.toSorted((a, b) => Number('version' in b.change) - Number('version' in a.change))
}

const listParents = (keys: readonly string[]) =>
  new Set(keys.flatMap(key => Array.from(key.matchAll(/\./g), ({ index }) => key.slice(0, index))))

/** A map that gets its first key is no change of its own. But "agent: null" turns off what the defaults have below it. */
function dropEvidentKeys(allKeys: readonly string[], isChart: boolean, inputs: readonly GapInput[]): string[] {
  const keys = allKeys.filter(key => !(isChart && isSizeOrPlace(key)))
  const [namedParents, allParents] = [listParents(keys), listParents(allKeys)]
  const isEmpty = (key: string) => /\b(?:resources|requests|limits)$/.test(key) || hasOnlyEmptyMaps(key, inputs)
  return keys.filter(key => !namedParents.has(key) && !(allParents.has(key) && isEmpty(key)))
}

function toHint({ path, offset }: GapInput, version: Version, snapshots: Versions<Snapshot>): LineHint[] {
  const file = path === undefined ? undefined : snapshots[version].project().fileAt(path)
  if (!file) return []
  return [{ path: file.path, version, line: offset && lineOfOrigin({ file, start: offset, end: offset }).line }]
}

const isVersion = (input: GapInput): input is GapInput & { text: string } =>
  input.name === VERSION && 'text' in input && !input.title

export function formatVersions(inputs: readonly GapInput[]): string {
  const versions = inputs
    .filter(isVersion)
    .map(({ text }) => elidePlaceholders(text.replace(/^(sha256:.{12}).*/, '$1')) || 'unpinned')
  return [...new Set(versions)].join(' and ')
}

/** Lists the keys about access that a new chart is given. */
export const listAccessKeys = (inputs: readonly GapInput[]): string[] =>
  [...groupInputsByKey(inputs.filter(({ name }) => name === '')).keys()].filter(hintsAtAccess)
